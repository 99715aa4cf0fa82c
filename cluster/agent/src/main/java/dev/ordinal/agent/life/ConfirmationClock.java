package dev.ordinal.agent.life;

import dev.ordinal.common.Internal;
import java.time.Duration;

/**
 * Dates the confirmations of one connection by the agent's monotonic clock. A heartbeat can arrive
 * late, from a slow network or after a freeze, and must not count as new then.
 */
@Internal
public final class ConfirmationClock {
  /** The agent's clock may run faster than the manager's by one part in this many. */
  private static final long DRIFT_DIVISOR = 20;

  private long lastNanos;
  private long lastAgeMillis;

  /** Creates the clock of a connection that the agent begins to open at {@code nowNanos}. */
  public ConfirmationClock(long nowNanos) {
    this.lastNanos = nowNanos;
  }

  /**
   * Returns when a confirmation was made.
   *
   * @param ageMillis of the connection at that time, by the manager's clock
   */
  public long date(long ageMillis, long nowNanos) {
    long passed = Duration.ofMillis(ageMillis - lastAgeMillis).toNanos();
    lastNanos += Math.min(passed + passed / DRIFT_DIVISOR, nowNanos - lastNanos);
    lastAgeMillis = ageMillis;
    return lastNanos;
  }
}
