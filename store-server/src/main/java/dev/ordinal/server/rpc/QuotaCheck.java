package dev.ordinal.server.rpc;

import dev.ordinal.consensus.core.ReplicaView;
import dev.ordinal.consensus.entry.Payload;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.server.disk.WriteGate;
import dev.ordinal.server.replica.StoreReplica;
import org.jspecify.annotations.Nullable;

/** Applies the {@link WriteGate} to the transactions of clients, and words its refusals. */
final class QuotaCheck {
  private static final String DELAYED =
      "the store is near its quota and waits for a flush or a compaction; send it again";

  private final StoreReplica replica;
  private final WriteGate gate;

  /** Why a transaction does not enter the log. */
  record Held(boolean isStoreFull, String message) {}

  QuotaCheck(StoreReplica replica, WriteGate gate) {
    this.replica = replica;
    this.gate = gate;
  }

  /** Null: {@code transaction} may be proposed. Only the leader checks; others say who leads. */
  @Nullable Held check(Transaction transaction, Payload encoded) {
    if (replica.consensus().role() != ReplicaView.Role.LEADER) {
      return null;
    }
    return switch (gate.admit(transaction, encoded.length())) {
      case ADMITTED -> null;
      case DELAYED -> new Held(false, DELAYED);
      case STORE_FULL -> new Held(true, "the store is full: " + gate.advice());
    };
  }
}
