package dev.ordinal.kubernetes.plan;

import dev.ordinal.client.Amounts;
import dev.ordinal.kubernetes.plan.Observation.NodeState;
import dev.ordinal.kubernetes.plan.Observation.PodState;
import dev.ordinal.kubernetes.plan.Subject.PodName;
import java.util.Optional;

/**
 * What one pod holds of one node: a row with an allocation. While bindings race, a pod has a charge
 * on each of their nodes.
 *
 * @param node empty for a pod that grew before it was bound. That charge allocates nothing, but
 *     tells a copy with a stale cache the pod's size
 * @param basis the newest version of the pod to which an admitted resize may still apply; or {@link
 *     #CREATING}, or {@link #SETTLED}
 */
public record Charge(PodName pod, String uid, String node, Amounts amounts, long basis) {
  /** The pod was admitted, and may not exist yet. */
  static final long CREATING = 0;

  /** The pod has existed, and no resize is under way. A binding may be. */
  static final long SETTLED = -1;

  /** For binding a pod to {@code node}, or for a pod that is there. */
  public static Charge on(String node, PodState pod) {
    Amounts amounts = node.isEmpty() ? Resources.standard(pod.request()) : pod.request();
    return new Charge(pod.subject(), pod.uid(), node, amounts, SETTLED);
  }

  /** For creating a pod that names its node. */
  public static Charge creating(PodState pod) {
    return new Charge(pod.subject(), pod.uid(), pod.node(), pod.request(), CREATING);
  }

  /** For giving a pod another size. Its extended resources cannot change. */
  public static Charge resizing(PodState pod, Amounts size) {
    return new Charge(
        pod.subject(), pod.uid(), pod.node(), Resources.standard(size), pod.version());
  }

  /** The same binding, for a newer state of the pod. */
  Charge of(PodState now) {
    return on(node, now);
  }

  /** Only the resources that this node's kubelet checks. A correction later records the others. */
  public Charge checkedBy(NodeState target) {
    return new Charge(pod, uid, node, Resources.only(amounts, target::checks), basis);
  }

  boolean isBinding() {
    return basis == SETTLED;
  }

  boolean isCreation() {
    return basis == CREATING;
  }

  boolean isResize() {
    return basis > CREATING;
  }

  /** Whether its names are valid. No correction would find the row of any other charge. */
  public boolean isValid() {
    return pod.isValid() && Subject.isName(uid) && (!hasNode() || Subject.isName(node));
  }

  public boolean hasNode() {
    return !node.isEmpty();
  }

  /** A charge on the same node that suffices whichever of the two requests takes effect. */
  Charge covering(Charge other) {
    return new Charge(
        pod, uid, node, Resources.max(amounts, other.amounts), Math.max(basis, other.basis));
  }

  /**
   * Whether the API server could still carry out a request that this was made for.
   *
   * @param owner the pod with this UID, if it exists
   */
  boolean isOpen(Optional<PodState> owner) {
    return owner
        .map(now -> now.version() <= basis || (hasNode() && now.awaitsBinding(uid)))
        .orElse(basis == CREATING);
  }

  /**
   * Whether its request is open, but may well have failed, as any creation or resize may. A
   * scheduler reports a failed binding. That is a reason to wait, but never to drop the charge.
   */
  boolean isDoubtful(Optional<PodState> owner) {
    return hasNode()
        && isOpen(owner)
        && owner.map(now -> now.isBound() || now.standing().wasRejected()).orElse(true);
  }
}
