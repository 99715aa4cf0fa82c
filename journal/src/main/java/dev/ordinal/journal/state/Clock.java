package dev.ordinal.journal.state;

import dev.ordinal.journal.transaction.Command;
import org.jspecify.annotations.Nullable;

/**
 * Replicated time: the milliseconds that all leaders have measured so far. Only ticks in the log
 * advance it, so it is equal on all replicas at the same slot. It never runs ahead of real time,
 * because the intervals of ticks do not overlap.
 *
 * <p>The mark prevents an overlap. Each tick names the slot from which its interval was measured,
 * and counts only if that is still the mark. A new leader begins with a barrier, which moves the
 * mark. That fences the ticks of earlier leaders.
 *
 * <p>The deadline of a row counts from the clock at its commit, which lags behind real time by up
 * to the next tick's interval. So that tick counts at most {@link #LAG_MILLIS_MAX}, and the row is
 * deleted that long after its deadline. It therefore never ends early.
 *
 * @param millis since the store was made
 * @param mark the slot of the last tick that counted, or of a barrier after it; 0 before both
 * @param graceUntil nothing expires before this time
 * @param hasNewDeadline whether a row has got a deadline since the last tick
 */
public record Clock(long millis, long mark, long graceUntil, boolean hasNewDeadline) {
  /** A little more than the longest interval between the ticks of a store that commits. */
  public static final long LAG_MILLIS_MAX = 1_250;

  static final Clock START = new Clock(0, 0, 0);

  /** As after a tick. */
  public Clock(long millis, long mark, long graceUntil) {
    this(millis, mark, graceUntil, false);
  }

  /** After a row has got a deadline. */
  Clock withNewDeadline() {
    return new Clock(millis, mark, graceUntil, true);
  }

  /** After a barrier at {@code slot}. */
  Clock marked(long slot) {
    return new Clock(millis, slot, graceUntil, hasNewDeadline);
  }

  /** After {@code tick} at {@code slot}; null if it does not count. */
  @Nullable Clock ticked(long slot, Command.Tick tick) {
    if (tick.since() != mark) {
      return null;
    }
    long elapsedMax = hasNewDeadline ? LAG_MILLIS_MAX : Long.MAX_VALUE;
    long moved = Math.addExact(millis, Math.min(tick.elapsedMillis(), elapsedMax));
    return new Clock(moved, slot, Math.max(graceUntil, Math.addExact(moved, tick.graceMillis())));
  }
}
