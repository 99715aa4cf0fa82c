package dev.ordinal.consensus.core;

/**
 * This replica's recent failures as a leader or a candidate. A fault that lasts would otherwise
 * recur at once, because a replica with a broken disk or link can win elections like any other.
 *
 * <p>For a time that doubles with each setback, the replica is <em>reluctant</em>: it lets others
 * campaign first, and its priority does not count. It still leads if nobody else does.
 */
final class Setbacks {
  /** The reluctance after a first setback, in timeouts. */
  private static final int RELUCTANT_TIMEOUTS = 8;

  private static final int RELUCTANCE_DOUBLINGS_MAX = 7;
  private static final int YIELD_DOUBLINGS_MAX = 2;
  private static final int PATIENCE_DOUBLINGS_MAX = 4;

  /** Setbacks are forgotten this many timeouts after the reluctance has ended. */
  private static final int MEMORY_TIMEOUTS = 64;

  private final Local local;

  /** The setbacks that are not yet forgotten. */
  private int count;

  /** How many of them were leaderships without progress. */
  private int stalls;

  /** The tick at which the reluctance ends. */
  private long reluctantUntil;

  Setbacks(Local local) {
    this.local = local;
  }

  /** A campaign has failed, or a leadership has ended because of a fault. */
  void note() {
    if (isForgotten()) {
      count = 0;
      stalls = 0;
    }
    long timeouts = (long) RELUCTANT_TIMEOUTS << Math.min(count, RELUCTANCE_DOUBLINGS_MAX);
    reluctantUntil = local.ticks().now() + timeouts * timeout();
    count++;
  }

  /** A leadership has ended because its entries, or its very first round, took too long. */
  void noteStall() {
    note();
    stalls++;
  }

  boolean isReluctant() {
    return local.ticks().now() < reluctantUntil;
  }

  /** How long this replica waits for others to campaign, once a quorum would elect it. */
  long yieldTicks() {
    return isReluctant() ? timeout() << Math.min(count - 1, YIELD_DOUBLINGS_MAX) : 0;
  }

  /**
   * The factor for a leader's patience with its entries. If this replica leads again although it
   * has stalled, then nobody did better, and the entries may just need longer.
   */
  int patienceFactor() {
    return isForgotten() ? 1 : 1 << Math.min(stalls, PATIENCE_DOUBLINGS_MAX);
  }

  private boolean isForgotten() {
    return count == 0 || local.ticks().now() >= reluctantUntil + MEMORY_TIMEOUTS * timeout();
  }

  /** An election timeout, and the time that this replica's disk adds to an election. */
  private long timeout() {
    Timing timing = local.timing();
    return timing.electionTicksMax() + Pace.allowance(timing, local.groups().lastWriteTicks());
  }
}
