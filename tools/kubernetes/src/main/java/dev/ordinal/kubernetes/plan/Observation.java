package dev.ordinal.kubernetes.plan;

import dev.ordinal.client.Amounts;
import dev.ordinal.kubernetes.plan.Subject.ClaimName;
import dev.ordinal.kubernetes.plan.Subject.DeviceName;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import dev.ordinal.kubernetes.plan.Subject.PodName;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.resource.v1.AllocationResult;
import io.fabric8.kubernetes.api.model.resource.v1.ResourceClaim;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** What Kubernetes had under a name at some moment. */
public sealed interface Observation {
  Subject subject();

  private static long versionOf(ObjectMeta meta) {
    String version = Objects.requireNonNullElse(meta.getResourceVersion(), "");
    return version.isEmpty() ? 0 : Long.parseLong(version);
  }

  /** No object had the name. */
  record Missing(Subject subject) implements Observation {}

  /**
   * A node, and what it offers to pods.
   *
   * @param exhausted the resources that it lists with an amount of 0
   * @param isShared whether the webhook checks its pods
   */
  record NodeState(NodeName subject, Amounts allocatable, Set<String> exhausted, boolean isShared)
      implements Observation {
    /** The node is shared if it has all labels of {@code selector}. */
    public static NodeState of(Node node, Map<String, String> selector) {
      return new NodeState(
          new NodeName(node.getMetadata().getName()),
          Resources.allocatable(node),
          Resources.exhausted(node),
          node.getMetadata().getLabels().entrySet().containsAll(selector.entrySet()));
    }

    /** The kubelet ignores a request for an extended resource that its node does not list. */
    boolean checks(String resource) {
      return !Resources.isExtended(resource)
          || allocatable.get(resource) > 0
          || exhausted.contains(resource);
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
      boolean isModified,
      Standing standing)
      implements Observation {
    public static PodState of(Pod pod) {
      ObjectMeta meta = pod.getMetadata();
      String node = Objects.requireNonNullElse(pod.getSpec().getNodeName(), "");
      String phase = pod.getStatus() == null ? "" : pod.getStatus().getPhase();
      boolean isFinished = "Succeeded".equals(phase) || "Failed".equals(phase);
      boolean isModified = meta.getGeneration() != null && meta.getGeneration() > 1;
      Amounts request = Resources.request(pod);
      return new PodState(
          new PodName(meta.getNamespace(), meta.getName()),
          meta.getUid(),
          versionOf(meta),
          node,
          request,
          !isFinished && (node.isEmpty() || new NodeName(node).isValid()),
          isModified,
          Standing.of(pod, isModified ? Resources.granted(pod) : request));
    }

    public boolean isBound() {
      return !node.isEmpty();
    }

    /** Whether the API server could still bind the pod with this UID. */
    public boolean awaitsBinding(String wanted) {
      return uid.equals(wanted) && !isBound() && !standing.isTerminating();
    }

    /** Whether it waits for a node that its scheduler has nominated. */
    public boolean isNominee() {
      return isActive && !isBound() && !standing.isTerminating() && !standing.nominated().isEmpty();
    }

    /**
     * Whether it keeps its nominated node against the {@code claim} of {@code another} pod. A
     * scheduler allows for its own nominations when it binds. Only it knows whether one still
     * holds: the nominee may be waiting for a volume on another node.
     */
    public boolean keeps(Charge claim, Standing another) {
      return isNominee()
          && standing.nominated().equals(claim.node())
          && standing.priority() > another.priority()
          && !(claim.isBinding() && standing.scheduler().equals(another.scheduler()));
    }
  }

  /**
   * A resource claim.
   *
   * @param devices those that it holds alone. That excludes shares, and administrative access
   */
  record ClaimState(ClaimName subject, String uid, long version, List<DeviceName> devices)
      implements Observation {
    public static ClaimState of(ResourceClaim claim) {
      ObjectMeta meta = claim.getMetadata();
      AllocationResult result =
          claim.getStatus() == null ? null : claim.getStatus().getAllocation();
      List<DeviceName> devices =
          result == null || result.getDevices() == null
              ? List.of()
              : result.getDevices().getResults().stream()
                  .filter(each -> each.getShareID() == null)
                  .filter(each -> !Boolean.TRUE.equals(each.getAdminAccess()))
                  .map(each -> String.join("/", each.getDriver(), each.getPool(), each.getDevice()))
                  .distinct()
                  .map(DeviceName::new)
                  .toList();
      ClaimName name = new ClaimName(meta.getNamespace(), meta.getName());
      return new ClaimState(name, meta.getUid(), versionOf(meta), devices);
    }

    /** Whether its names are valid. No correction would find the rows of any other claim. */
    public boolean isValid() {
      return List.of(subject.namespace(), subject.name(), uid).stream().allMatch(Subject::isName);
    }
  }
}
