package dev.ordinal.kubernetes.plan;

import dev.ordinal.client.Amounts;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import dev.ordinal.kubernetes.plan.Subject.PodName;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.Objects;

/** What Kubernetes had under a name at some moment. */
public sealed interface Observation {
  Subject subject();

  /** No object had the name. */
  record Missing(Subject subject) implements Observation {}

  /** A node, and what it offers to pods. */
  record NodeState(NodeName subject, Amounts allocatable) implements Observation {
    public static NodeState of(Node node) {
      return new NodeState(new NodeName(node.getMetadata().getName()), Resources.allocatable(node));
    }
  }

  /**
   * A pod.
   *
   * @param version its resource version; 0 if it is not stored yet
   * @param node empty until it is bound, and then never changes
   * @param isActive false if it will never run again
   * @param isModified whether its specification has changed since its creation
   */
  record PodState(
      PodName subject,
      String uid,
      long version,
      String node,
      Amounts request,
      boolean isActive,
      boolean isModified)
      implements Observation {
    public static PodState of(Pod pod) {
      ObjectMeta meta = pod.getMetadata();
      String version = Objects.requireNonNullElse(meta.getResourceVersion(), "");
      String node = Objects.requireNonNullElse(pod.getSpec().getNodeName(), "");
      String phase = pod.getStatus() == null ? "" : pod.getStatus().getPhase();
      boolean isFinished = "Succeeded".equals(phase) || "Failed".equals(phase);
      return new PodState(
          new PodName(meta.getNamespace(), meta.getName()),
          meta.getUid(),
          version.isEmpty() ? 0 : Long.parseLong(version),
          node,
          Resources.request(pod),
          !isFinished && (node.isEmpty() || new NodeName(node).isValid()),
          meta.getGeneration() != null && meta.getGeneration() > 1);
    }

    public boolean isBound() {
      return !node.isEmpty();
    }
  }
}
