package dev.ordinal.server.commit;

import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.server.error.RequestFailure;
import dev.ordinal.server.replica.ProposalCallback;
import dev.ordinal.server.replica.SlotProposal;

/** Keeps commands out of the log until their feature level is in force. No method blocks. */
public interface Features {
  /**
   * Prepends what must be applied before the commands of {@code proposal}, in the same slot.
   * Returns the callback for the whole proposal.
   */
  ProposalCallback prependTo(SlotProposal proposal, ProposalCallback caller);

  /** Why the leader refuses {@code what}, which needs a {@code level} that is not in force. */
  RequestFailure refusalOf(String what, FeatureLevel level);
}
