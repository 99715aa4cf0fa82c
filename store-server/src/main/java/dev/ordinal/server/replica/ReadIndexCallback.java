package dev.ordinal.server.replica;

import dev.ordinal.consensus.core.RequestAnswer;

/**
 * Receives the read index for a linearizable read. It is called like a {@link ProposalCallback}.
 */
public interface ReadIndexCallback {
  /**
   * Once its slot is applied, the state holds every commit that was acknowledged before the read
   * began.
   */
  void confirmed(RequestAnswer.ReadableAt readable);

  /** No leader confirmed a read index in time. */
  void refused(RequestAnswer verdict);
}
