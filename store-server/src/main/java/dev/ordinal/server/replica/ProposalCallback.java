package dev.ordinal.server.replica;

import dev.ordinal.consensus.core.RequestAnswer;
import dev.ordinal.journal.outcome.Outcome;
import java.util.List;

/**
 * Who waits for what becomes of a proposal. Exactly one of the methods is called, once, unless the
 * process ends first; from a thread of the driver, so neither may block.
 */
public interface ProposalCallback {
  /**
   * What became of each command, in their order. Returns the bundle that the outcomes joined; it is
   * sent when all callers of the slot have theirs.
   */
  ReplyBatch decided(List<Outcome> outcomes);

  /** Consensus has the last word: never a {@link RequestAnswer.OnReads}. */
  void refused(RequestAnswer verdict);
}
