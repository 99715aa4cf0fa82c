package dev.ordinal.consensus.driver;

import java.time.Duration;
import java.util.function.LongSupplier;

/**
 * Counts the ticks that are due. Those of a planned sleep come together at its end. Other missed
 * ticks are skipped, because a paused process could not have heard its leader during the pause.
 *
 * <p>Leader leases rely on this: of the ticks that follow an event, at most one was due before it.
 */
final class Ticker {
  private final long periodNanos;
  private final LongSupplier nanoClock;
  private long dueNanos;

  /** The most ticks that the next {@link #take} returns. */
  private int planned = 1;

  Ticker(Duration period, LongSupplier nanoClock) {
    this.periodNanos = period.toNanos();
    this.nanoClock = nanoClock;
    this.dueNanos = nanoClock.getAsLong() + periodNanos;
  }

  /** Returns the ticks since the last call, and ends a sleep. Call it before taking any event. */
  int take() {
    long now = nanoClock.getAsLong();
    int ticks = Math.clamp(Math.floorDiv(now - dueNanos, periodNanos) + 1, 0, planned);
    planned = 1;
    dueNanos += ticks * periodNanos;
    if (now - dueNanos >= 0) {
      dueNanos = now + periodNanos;
    }
    return ticks;
  }

  /**
   * Plans a sleep until this many {@code ticks} are due. Returns its length; 0 if one is due now.
   */
  long planSleep(int ticks) {
    long untilFirst = dueNanos - nanoClock.getAsLong();
    if (untilFirst <= 0) {
      return 0;
    }
    planned = ticks;
    return untilFirst + (ticks - 1) * periodNanos;
  }
}
