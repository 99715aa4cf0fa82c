package dev.ordinal.client.internal.commit;

import dev.ordinal.client.Outcome;
import dev.ordinal.client.Outcome.NotAccepted.Cause;
import dev.ordinal.client.TransactionId;
import dev.ordinal.client.internal.call.Replicas;
import java.util.Optional;

/** The outcomes that the client gives to transactions for which the store has sent none. */
record OwnOutcomes(Replicas replicas) {
  Outcome unknown(PendingCommit commit) {
    return new Outcome.Unknown(
        Optional.ofNullable(commit.session())
            .map(known -> new TransactionId(known.id(), commit.sequence())),
        reason(commit));
  }

  Outcome notAccepted(Cause cause, PendingCommit commit) {
    return new Outcome.NotAccepted(cause, reason(commit));
  }

  private String reason(PendingCommit commit) {
    String own = commit.reason();
    return replicas.store().explained(own == null ? replicas.problem() : own);
  }
}
