package dev.ordinal.kubernetes.plan;

import com.google.common.math.LongMath;
import dev.ordinal.kubernetes.plan.Observation.NodeState;
import dev.ordinal.kubernetes.plan.Observation.PodState;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses a pod that does not even fit beside the pods that are bound to its node. A {@link Survey}
 * needs a ledger that agrees with the API server, which a node whose pods keep changing may never
 * have. This needs none.
 *
 * @param seen as for a survey
 */
public record Residents(Map<Subject, Observation> seen) {
  /** Why the kubelet would certainly fail the pod of a binding or creation, if it would. */
  public Optional<String> objection(Charge claim, Standing standing) {
    boolean isDue =
        claim.isCreation()
            || (claim.isBinding()
                && seen.get(claim.pod()) instanceof PodState pod
                && pod.awaitsBinding(claim.uid())
                && pod.request().equals(claim.amounts()));
    if (!isDue
        || !(seen.get(new NodeName(claim.node())) instanceof NodeState node && node.isShared())) {
      return Optional.empty();
    }
    List<Standing> staying =
        seen.values().stream()
            .flatMap(each -> each instanceof PodState pod ? Stream.of(pod) : Stream.empty())
            .filter(pod -> pod.isActive() && pod.node().equals(claim.node()))
            .map(PodState::standing)
            .filter(other -> !(claim.isCreation() && standing.evicts(other)))
            .toList();
    Charge checked = claim.checkedBy(node);
    for (String resource : checked.amounts().toMap().keySet()) {
      long taken =
          staying.stream()
              .mapToLong(each -> each.granted().get(resource))
              .reduce(0, LongMath::saturatedAdd);
      long left = Math.max(0, node.allocatable().get(resource) - taken);
      if (checked.amounts().get(resource) > left) {
        return Optional.of(Admission.lacks(checked, resource, left));
      }
    }
    return Optional.empty();
  }
}
