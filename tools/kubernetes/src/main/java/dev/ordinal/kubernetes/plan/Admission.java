package dev.ordinal.kubernetes.plan;

import com.google.common.math.LongMath;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.ToLongFunction;

/**
 * Charges a node for a request, before the API server carries it out.
 *
 * <p>An admission only ever adds or raises charges, because it cannot know which of a pod's
 * requests will take effect. It is therefore safe with any stale view of the store, and with any
 * earlier version of the pod. A {@link Correction} later takes back what was not needed.
 */
public final class Admission {
  private final Ledger ledger;
  private final Charge claim;

  /** The pod's present charges, by node. */
  private final Map<String, Charge> held = new TreeMap<>();

  public Admission(Ledger ledger, Charge claim) {
    this.ledger = ledger;
    this.claim = claim;
    ledger.entries(claim.pod()).stream()
        .map(Ledger.Entry::charge)
        .filter(charge -> charge.uid().equals(claim.uid()))
        .forEach(charge -> held.put(charge.node(), charge));
  }

  private List<Charge> charges() {
    Charge raised = claim;
    for (String node : List.of(claim.node(), "")) {
      raised = raised.covering(held.getOrDefault(node, claim));
    }
    Map<String, Charge> charges = new TreeMap<>();
    if (!claim.hasNode()) {
      // Any binding under way may take effect after this resize.
      held.forEach((node, charge) -> charges.put(node, charge.covering(claim)));
    }
    charges.put(claim.node(), raised);
    return List.copyOf(charges.values());
  }

  /**
   * Commits only if the pools have the capacity. It also writes a charge that stays the same, since
   * the last write tells how long a request may be under way.
   */
  public Transaction transaction() {
    return transaction(false, false);
  }

  /**
   * @param readsPool whether it conflicts with any other change to the node's charges
   * @param isForced whether it may overcommit the node
   */
  Transaction transaction(boolean readsPool, boolean isForced) {
    Transaction.Builder transaction = ledger.transaction(claim.pod());
    if (readsPool) {
      transaction.read(ledger.poolKey(claim.node()));
    }
    charges().forEach(charge -> transaction.operation(ledger.write(charge, isForced)));
    new Waiters(ledger, claim.node()).leave(claim).ifPresent(transaction::operation);
    return transaction.build();
  }

  /** Why the store would refuse the transaction in the ledger's state, in Kubernetes' words. */
  Optional<String> objection() {
    return objection(_ -> 0);
  }

  /** The same, if the other pods used this much less of each resource. */
  Optional<String> objection(ToLongFunction<String> unused) {
    return charges().stream()
        .filter(Charge::hasNode)
        .flatMap(charge -> objection(charge, unused).stream())
        .findFirst();
  }

  private Optional<String> objection(Charge charge, ToLongFunction<String> unused) {
    Optional<Pool> pool = ledger.pool(charge.node());
    if (pool.isEmpty()) {
      return Optional.of(unknown(charge.node()));
    }
    Charge before = held.get(charge.node());
    Amounts own = before == null ? Amounts.NONE : before.amounts();
    if (pool.get().isClosed() && !own.covers(charge.amounts())) {
      return Optional.of(closed(charge.node()));
    }
    for (String resource : charge.amounts().toMap().keySet()) {
      long others = pool.get().used().get(resource) - own.get(resource);
      long free = pool.get().capacity().get(resource) - others;
      long left = Math.max(0, LongMath.saturatedAdd(free, unused.applyAsLong(resource)));
      if (charge.amounts().get(resource) > Math.max(left, own.get(resource))) {
        return Optional.of(lacks(charge, resource, left));
      }
    }
    return Optional.empty();
  }

  static String lacks(Charge charge, String resource, long left) {
    return "node %s has insufficient %s: the pod requests %s, and other pods leave %s"
        .formatted(
            charge.node(),
            resource,
            Resources.quantity(resource, charge.amounts().get(resource)),
            Resources.quantity(resource, left));
  }

  /** The refusal for a node without a pool. */
  public static String unknown(String node) {
    return "node %s does not exist".formatted(node);
  }

  private static String closed(String node) {
    return "node %s takes no more pods, because its pool in Ordinal is closed".formatted(node);
  }
}
