package dev.ordinal.kubernetes.plan;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/**
 * The bindings and resizes that wait for doubtful creations on a node to lapse. New creations leave
 * them what they need. Otherwise a controller whose pods another webhook denies could keep the
 * node, by replacing each charge that lapses. Safety does not depend on these rows, so they simply
 * expire.
 */
public record Waiters(Ledger ledger, String node) {
  /** Outlasts the 10 s for which Kubernetes' scheduler backs off after a refusal. */
  private static final Tenure TENURE = Tenure.limited(Duration.ofSeconds(15));

  private String rows() {
    return ledger.prefix() + "wait/" + node + "/";
  }

  /** What each of them needs. */
  List<Amounts> needs() {
    return ledger
        .view()
        .scan(KeyRange.prefix(rows()))
        .map(row -> Amounts.parse(row.value().text()))
        .toList();
  }

  /** Whether {@code claim} needs a {@link Survey} even if it fits. */
  public boolean precede(Charge claim) {
    return claim.isCreation() && !needs().isEmpty();
  }

  /** A request repeats this while it waits. */
  Transaction join(Charge claim) {
    Value need = Value.of(claim.amounts().toString());
    return ledger.transaction().operation(Operation.put(key(claim), need, TENURE)).build();
  }

  /** Empty if {@code claim} does not wait. */
  Optional<Operation> leave(Charge claim) {
    return ledger.view().get(key(claim)).map(row -> Operation.delete(row.key()));
  }

  /** For a request that would not fit even if the creations lapsed. */
  Optional<Transaction> giveUp(Charge claim) {
    return leave(claim).map(delete -> ledger.transaction().operation(delete).build());
  }

  private Key key(Charge claim) {
    return Key.of(rows() + claim.uid());
  }
}
