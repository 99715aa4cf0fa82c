package dev.ordinal.server.replica;

import dev.ordinal.consensus.core.RequestAnswer;

/** Who waits to read linearizably; called as a {@link ProposalCallback} is. */
public interface ReadIndexCallback {
  /**
   * Once its slot is applied, the state holds every commit that was acknowledged before the read
   * began.
   */
  void confirmed(RequestAnswer.ReadableAt readable);

  /** Nobody could confirm what the read must see. */
  void refused(RequestAnswer verdict);
}
