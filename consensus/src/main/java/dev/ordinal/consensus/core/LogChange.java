package dev.ordinal.consensus.core;

import dev.ordinal.consensus.entry.LogPoint;
import dev.ordinal.consensus.entry.LoggedEntry;

/** One change to a node's durable log; a group of them, in order, is one atomic write. */
public sealed interface LogChange {
  /** Puts an entry at its slot. Slots follow each other without gaps, after truncation. */
  record Append(LoggedEntry logged) implements LogChange {}

  /** Removes every entry from {@code slot} on; never a decided one. */
  record TruncateFrom(long slot) implements LogChange {}

  /**
   * Replaces the promise and the ballot that the tail comes from. Invariant I4: accepted ≤
   * promised.
   */
  record SetBallots(Ballot promised, Ballot accepted) implements LogChange {
    public SetBallots {
      if (accepted.compareTo(promised) > 0) {
        throw new IllegalArgumentException("accepted " + accepted + " above promised " + promised);
      }
    }
  }

  /**
   * Compacts the log through {@code base}: those entries are decided and covered by a state, and
   * may be deleted. Later entries stay. A log that ends before {@code base} becomes empty. A log
   * that reaches it must match its hash.
   */
  record RaiseBase(LogPoint base) implements LogChange {}

  /**
   * Switches to the configuration of {@code range}, whose stop-sign is decided. It is in the same
   * group as that decision, and no change of the previous configuration follows.
   */
  record SetRange(ConfigurationRange range) implements LogChange {}

  /**
   * Records a lower bound of the decided slot, never beyond the log. A group has at most one, as
   * its last change.
   */
  record SetDecided(long slot) implements LogChange {}
}
