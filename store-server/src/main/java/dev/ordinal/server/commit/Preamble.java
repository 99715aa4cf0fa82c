package dev.ordinal.server.commit;

import dev.ordinal.server.replica.ProposalCallback;
import dev.ordinal.server.replica.SlotProposal;

/** What must be applied before the commands of a proposal, in the same slot. */
public interface Preamble {
  /** Prepends it, and returns the callback for the whole proposal. Never blocks. */
  ProposalCallback prependTo(SlotProposal proposal, ProposalCallback caller);
}
