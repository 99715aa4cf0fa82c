package dev.ordinal.server.commit;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.store.StorageFailure;
import dev.ordinal.journal.transaction.Command;
import dev.ordinal.journal.transaction.Origin;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.server.replica.StoreReplica;
import org.jspecify.annotations.Nullable;

/**
 * Early abort: answers a transaction without a log write if its outcome is already certain. That is
 * the case if something that it read has changed, or if it is the retry of a decided transaction.
 */
final class Precheck {
  private final StoreReplica replica;

  Precheck(StoreReplica replica) {
    this.replica = replica;
  }

  /**
   * Null if consensus has to decide {@code command}. A follower could answer correctly too, but
   * does not: its client must learn who the leader is.
   */
  @Nullable Outcome outcomeOf(Command command) {
    if (!(command instanceof Command.Submit(Transaction transaction, _, _))
        || !(transaction.snapshot() != null || transaction.origin().hasSession())
        || replica.consensus().role() != ReplicaView.Role.LEADER) {
      return null;
    }
    try {
      Outcome known = replica.journal().precheck(transaction);
      if (known != null) {
        count(known, transaction.origin());
      }
      return known;
    } catch (StorageFailure e) {
      return null; // the apply thread hits the same failure, and stops the process
    }
  }

  /** The outcome of a retry was counted when it was first decided. */
  private void count(Outcome known, Origin origin) {
    if (origin.hasSession()
        && replica.journal().recordedOutcome(origin.session(), origin.sequence()) != null) {
      replica.counts().retryAnswered();
    } else {
      replica.counts().refusedByPrecheck(known);
    }
  }
}
