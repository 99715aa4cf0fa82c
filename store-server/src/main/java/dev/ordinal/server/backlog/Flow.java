package dev.ordinal.server.backlog;

import java.util.ArrayDeque;
import java.util.Deque;

/** The state of one {@link Sender} in the {@link FairQueue}. */
final class Flow {
  final Sender sender;
  final Share share;
  final Deque<Entry> waiting = new ArrayDeque<>(2);

  int waitingCommands;
  long waitingBytes;

  /** Its proposals in consensus. */
  int flying;

  /** The nominal cost of those, and of the waiting ones. */
  long nominalNanos;

  /** What its last open-ended proposal has cost. */
  long openEndedNanos;

  /** The virtual time up to which it has been served. */
  long served;

  /**
   * The virtual time at which its first entry would be done. It is fixed while the flow is lined
   * up.
   */
  long due;

  /** Orders the flows that are due at the same time. */
  long turn;

  /** When it began to wait, or last had a proposal in flight. */
  long progressNanos;

  Flow(Sender sender, Share share) {
    this.sender = sender;
    this.share = share;
  }

  boolean isActive() {
    return flying > 0 || !waiting.isEmpty();
  }
}
