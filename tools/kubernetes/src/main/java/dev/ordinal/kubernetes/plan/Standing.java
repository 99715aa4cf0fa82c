package dev.ordinal.kubernetes.plan;

import dev.ordinal.client.Amounts;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import java.util.Objects;

/**
 * What counts only when a pod competes with others for a node.
 *
 * @param scheduler the name of its scheduler
 * @param nominated the node on which its scheduler is freeing capacity for it, or empty
 * @param wasRejected whether its scheduler has reported a failed attempt
 * @param granted its request without a resize that the kubelet has yet to grant
 * @param isDeferred whether the kubelet has found that the node lacks the capacity for that resize
 */
public record Standing(
    int priority,
    String scheduler,
    String nominated,
    boolean wasRejected,
    boolean isTerminating,
    Amounts granted,
    boolean isDeferred) {
  /** That of the class {@code system-cluster-critical}. */
  private static final int CRITICAL = 2_000_000_000;

  static Standing of(Pod pod, Amounts granted) {
    PodStatus status = Resources.status(pod);
    return new Standing(
        Objects.requireNonNullElse(pod.getSpec().getPriority(), 0),
        Objects.requireNonNullElse(pod.getSpec().getSchedulerName(), ""),
        Objects.requireNonNullElse(status.getNominatedNodeName(), ""),
        status.getConditions().stream()
            .anyMatch(
                each -> "PodScheduled".equals(each.getType()) && "False".equals(each.getStatus())),
        pod.getMetadata().getDeletionTimestamp() != null,
        granted,
        Resources.isResize(pod, "Deferred"));
  }

  /** Whether the kubelet would evict {@code other} to admit this pod. */
  boolean evicts(Standing other) {
    return priority >= CRITICAL && priority > other.priority;
  }
}
