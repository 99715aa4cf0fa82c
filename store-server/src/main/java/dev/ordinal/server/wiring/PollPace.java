package dev.ordinal.server.wiring;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Slows a poll down while the state that it watches stays the same. For one thread. */
final class PollPace {
  static final Duration BUSY = Duration.ofMillis(200);
  static final Duration IDLE = Duration.ofSeconds(1);

  /** Ten seconds. */
  private static final int BUSY_POLLS = 50;

  private @Nullable Object last;
  private int busyPollsLeft;

  /** Returns the pause before the next poll. */
  Duration next(Object state) {
    busyPollsLeft = state.equals(last) ? Math.max(0, busyPollsLeft - 1) : BUSY_POLLS;
    last = state;
    return busyPollsLeft > 0 ? BUSY : IDLE;
  }
}
