package dev.ordinal.testkit.loop;

import java.time.Duration;

/** How a simulation skips time without activity. No skip passes an event of the wall clock. */
public enum IdleSkipping {
  /** Every timer runs. */
  NEVER,

  /**
   * It begins after two minutes, which outlasts the product's own timeouts. Each step adds a
   * twentieth to the idle time, and then polls run for a second. So a scheduler that waits for a
   * time of day is late by 5 % of its wait at most.
   */
  IN_STEPS,

  /** It goes straight to the next event, once no message is on its way and no short pause lasts. */
  AT_ONCE;

  private static final long STEPS_AFTER_NANOS = Duration.ofMinutes(2).toNanos();
  private static final long POLL_NANOS = Duration.ofMillis(1100).toNanos();

  /** Short pauses may follow each other for ever. */
  private static final long BUSY_NANOS_MAX = Duration.ofMillis(500).toNanos();

  private static final int STEP_DIVISOR = 20;

  /**
   * The time until the next skip; may be negative.
   *
   * @param awakeNanos the time since the last activity or skip
   * @param busyNanos the time until all messages have arrived, and all short pauses have ended
   */
  long nanosUntilSkip(long idleNanos, long awakeNanos, long busyNanos) {
    return switch (this) {
      case NEVER -> Long.MAX_VALUE;
      case IN_STEPS -> Math.max(STEPS_AFTER_NANOS - idleNanos, POLL_NANOS - awakeNanos);
      case AT_ONCE -> Math.min(busyNanos, BUSY_NANOS_MAX - awakeNanos);
    };
  }

  long stepNanos(long idleNanos) {
    return this == IN_STEPS ? idleNanos / STEP_DIVISOR : Long.MAX_VALUE;
  }
}
