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
 * @param millis since the store was made
 * @param mark the slot of the last tick that counted, or of a barrier after it; 0 before both
 * @param graceUntil nothing expires before this time
 */
public record Clock(long millis, long mark, long graceUntil) {
  static final Clock START = new Clock(0, 0, 0);

  /** After a barrier at {@code slot}. */
  Clock marked(long slot) {
    return new Clock(millis, slot, graceUntil);
  }

  /** After {@code tick} at {@code slot}; null if it does not count. */
  @Nullable Clock ticked(long slot, Command.Tick tick) {
    if (tick.since() != mark) {
      return null;
    }
    long moved = Math.addExact(millis, tick.elapsedMillis());
    return new Clock(moved, slot, Math.max(graceUntil, Math.addExact(moved, tick.graceMillis())));
  }
}
