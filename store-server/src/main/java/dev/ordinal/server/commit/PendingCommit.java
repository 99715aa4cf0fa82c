package dev.ordinal.server.commit;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.outcome.Outcome;
import dev.ordinal.journal.transaction.Transaction;
import dev.ordinal.server.auth.IdentityQuotas;
import dev.ordinal.server.backlog.Waiter;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.replica.ProposalCallback;
import dev.ordinal.server.replica.ReplyBatch;
import java.util.List;

/**
 * A submitted command that waits for its result. An API extends this class to answer its client.
 *
 * <p>Exactly one of {@link #onOutcome}, {@link #onRejected} and {@link #onNoOutcome} is called,
 * once, unless the process stops first. They run on the submitting thread, the consensus thread or
 * the apply thread, so they must not block.
 *
 * <p>It is a class, and not an interface, so that one object per commit holds both the API's state
 * and the pipeline's.
 */
public abstract class PendingCommit implements ProposalCallback {
  private IdentityQuotas.Reservation reservation = IdentityQuotas.Reservation.NONE;

  /** Who waits for it. */
  protected abstract Waiter waiter();

  /**
   * Offers the decoded transaction, before any result. Keep only what the reply needs: a decoded
   * transaction can be ten times as large as its encoding.
   */
  protected void onDecoded(Transaction transaction) {}

  /**
   * The result of the command. {@link Outcome.Committed} means that it is durable in the logs of a
   * quorum, and visible to reads on this replica.
   */
  protected abstract void onOutcome(Outcome outcome);

  /** A check of the pipeline failed. The command did not enter the log. */
  protected abstract void onRejected(RequestFailure failure);

  /**
   * Consensus did not decide the command here. After {@link RequestAnswer.Undetermined} it may
   * still commit under the next leader. After any other answer it did not enter the log.
   */
  protected abstract void onNoOutcome(RequestAnswer answer);

  final void hold(IdentityQuotas.Reservation taken) {
    reservation = taken;
  }

  /** Returns the author's quota. Calling it again has no effect. */
  final void release() {
    reservation.release();
    reservation = IdentityQuotas.Reservation.NONE;
  }

  @Override
  public final ReplyBatch onApplied(List<Outcome> outcomes) {
    release();
    onOutcome(outcomes.getFirst());
    return ReplyBatch.NONE;
  }

  @Override
  public final void onConsensusFailure(RequestAnswer answer) {
    release();
    onNoOutcome(answer);
  }
}
