package dev.ordinal.kubernetes.plan;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Transaction;
import dev.ordinal.kubernetes.plan.Observation.ClaimState;
import dev.ordinal.kubernetes.plan.Observation.Missing;
import dev.ordinal.kubernetes.plan.Observation.NodeState;
import dev.ordinal.kubernetes.plan.Observation.PodState;
import dev.ordinal.kubernetes.plan.Subject.ClaimName;
import dev.ordinal.kubernetes.plan.Subject.DeviceName;
import dev.ordinal.kubernetes.plan.Subject.NodeName;
import dev.ordinal.kubernetes.plan.Subject.PodName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Makes the rows of a pod, node or claim agree with Kubernetes.
 *
 * <p><b>Commit a correction only if its observation was read from the API server after its ledger
 * and its moment were taken.</b> The observation is then newer than the decisions in the ledger,
 * and any later decision makes the transaction conflict. With a cached observation, a correction
 * only tells that such a read is worthwhile.
 *
 * @param lapsed a moment so long ago that the requests admitted by then have ended
 */
public record Correction(Ledger ledger, Ledger.Moment lapsed) {
  /** Empty if nothing has to change. */
  public Optional<Transaction> transaction(Observation seen) {
    return switch (seen) {
      case PodState pod -> ofPod(pod.subject(), Optional.of(pod));
      case Missing(PodName pod) -> ofPod(pod, Optional.empty());
      case NodeState node -> ofNode(node.subject().name(), Optional.of(node.allocatable()));
      case Missing(NodeName node) -> ofNode(node.name(), Optional.empty());
      case ClaimState claim ->
          new Devices(ledger).correction(claim.subject(), Optional.of(claim), lapsed);
      case Missing(ClaimName claim) ->
          new Devices(ledger).correction(claim, Optional.empty(), lapsed);
      case Missing(DeviceName device) -> new Devices(ledger).correction(device);
    };
  }

  private Optional<Transaction> ofPod(PodName name, Optional<PodState> pod) {
    List<Operation> changes = new ArrayList<>();
    Optional<Charge> due = pod.filter(PodState::isActive).map(now -> Charge.on(now.node(), now));
    boolean isRecorded = false;
    for (Ledger.Entry entry : ledger.entries(name)) {
      Charge charge = entry.charge();
      Optional<PodState> owner = pod.filter(now -> now.uid().equals(charge.uid()));
      boolean isDue =
          owner.isPresent() && due.filter(d -> d.node().equals(charge.node())).isPresent();
      isRecorded |= isDue;
      if (charge.isOpen(owner) && !ledger.precedes(entry.row(), lapsed)) {
        continue;
      }
      if (!isDue) {
        changes.add(Operation.delete(entry.row().key()));
      } else if (!due.orElseThrow().equals(charge)) {
        changes.add(ledger.write(due.orElseThrow(), true));
      }
    }
    boolean mayHaveGrown = pod.filter(PodState::isModified).isPresent();
    if (!isRecorded && due.isPresent() && (due.get().hasNode() || mayHaveGrown)) {
      // It was bound or resized without an admission, or its row was lost. Its node may not exist.
      if (due.get().hasNode() && ledger.pool(due.get().node()).isEmpty()) {
        changes.add(Operation.createPool(ledger.poolKey(due.get().node()), Amounts.NONE));
      }
      changes.add(ledger.write(due.get(), true));
    }
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    Transaction.Builder transaction = ledger.transaction(name);
    changes.forEach(transaction::operation);
    return Optional.of(transaction.build());
  }

  /** The pool of a node that has left stays until its pods are gone, since the node may return. */
  private Optional<Transaction> ofNode(String node, Optional<Amounts> allocatable) {
    Key key = ledger.poolKey(node);
    Optional<Pool> pool = ledger.pool(node);
    if (pool.isEmpty()) {
      return allocatable.map(capacity -> ledger.transaction().createPool(key, capacity).build());
    }
    if (allocatable.isEmpty() && pool.get().allocations() == 0) {
      return Optional.of(ledger.transaction().read(key).delete(key).build());
    }
    Amounts before = pool.get().capacity();
    Amounts after = allocatable.orElse(Amounts.NONE);
    if (before.equals(after)) {
      return Optional.empty();
    }
    // Unlike resizePool, this can go below the use. Dimensions leave first, to stay in the limit.
    Transaction.Builder transaction = ledger.transaction().read(key);
    before.toMap().keySet().stream()
        .filter(dimension -> after.get(dimension) == 0)
        .forEach(dimension -> transaction.setCapacity(key, dimension, 0));
    after.toMap().forEach((dimension, amount) -> transaction.setCapacity(key, dimension, amount));
    return Optional.of(transaction.build());
  }
}
