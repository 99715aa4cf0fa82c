package dev.ordinal.server.replica;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.outcome.Outcome;
import java.util.List;

/**
 * Receives the result of a proposal. Exactly one of the last two methods is called, once, unless
 * the process stops first. It may run on the consensus thread or the apply thread, so it must not
 * block.
 */
public interface ProposalCallback {
  /** The proposal was decided, and {@link #onApplied} will follow. */
  default void onDecided() {}

  /**
   * The proposal was decided and applied; {@code outcomes} has one entry per command, in order.
   * Returns the batch that holds the replies. That is sent after all callbacks of the slot have
   * run.
   */
  ReplyBatch onApplied(List<Outcome> outcomes);

  /**
   * This replica has no outcome for the proposal. After {@link RequestAnswer.Undetermined} it is in
   * the log and may still be applied; after any other verdict it was not logged. {@code verdict} is
   * never a {@link RequestAnswer.OnReads}.
   */
  void onConsensusFailure(RequestAnswer verdict);
}
