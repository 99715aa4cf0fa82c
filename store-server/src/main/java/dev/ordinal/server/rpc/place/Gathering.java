package dev.ordinal.server.rpc.place;

/**
 * Decides whether a small round waits for the callers that the last one has answered. Callers that
 * call again at once would otherwise split into two groups, which take turns, and each group would
 * pay for a slot of the log. If callers do not return in time, it waits ever more rarely.
 */
final class Gathering {
  /** A larger round costs mostly for its calls, and hardly for its slot. */
  private static final int CALLS_MAX = 128;

  private static final long WAIT_MILLIS_MAX = 5;

  /** After enough misses, only one round in 2^8 waits. */
  private static final int DOUBT_MAX = 8;

  private long plannedAt;
  private long until;
  private long arrived;

  /** How many calls end the wait; 0 while it does not wait. */
  private long expected;

  private int doubt;
  private int roundsToSkip;

  void arrive(int calls) {
    arrived += calls;
  }

  /** A round has taken the calls that have arrived. */
  void planned(long now) {
    plannedAt = now;
    arrived = 0;
  }

  /** That round has answered so many calls. The next one waits about as long as it has taken. */
  void answered(int calls, long now) {
    long all = arrived + calls;
    if (roundsToSkip > 0) {
      roundsToSkip--;
    } else if (calls > 0 && all > 1 && all <= CALLS_MAX) {
      expected = all;
      until = now + Math.min(now - plannedAt + 1, WAIT_MILLIS_MAX);
    }
  }

  /** Whether the next round must still wait, which it does {@link #until} at the latest. */
  boolean holds(long now) {
    if (expected > 0 && arrived >= expected) {
      expected = 0;
      doubt = Math.max(0, doubt - 1);
    } else if (expected > 0 && now >= until) {
      expected = 0;
      roundsToSkip = (1 << doubt) - 1;
      doubt = Math.min(DOUBT_MAX, doubt + 2);
    }
    return expected > 0;
  }

  long until() {
    return until;
  }
}
