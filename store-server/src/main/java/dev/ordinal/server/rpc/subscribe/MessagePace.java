package dev.ordinal.server.rpc.subscribe;

import java.util.concurrent.TimeUnit;

/** How long to pause after a round of messages, so that subscribers do not slow down commits. */
final class MessagePace {
  /**
   * The CPU cost of one message, however few changes it has. A pause lasts at least as long as its
   * round cost, so that changes are batched.
   */
  private static final long MESSAGE_NANOS = TimeUnit.MICROSECONDS.toNanos(50);

  /** The longest delay that {@link #MACHINE_PARTS} may cause. */
  private static final long SPARING_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(15);

  /**
   * Messages may take about one part in this many of the machine. On p processors that is p/16 of a
   * thread's time, so a pause lasts 16/p times the cost of its round.
   */
  private static final int MACHINE_PARTS = 16;

  private final long pauseFactor;

  MessagePace(int processors) {
    this.pauseFactor = MACHINE_PARTS / processors;
  }

  long pauseNanos(int messages) {
    long cost = messages * MESSAGE_NANOS;
    return Math.max(cost, Math.min(pauseFactor * cost, SPARING_NANOS_MAX));
  }
}
