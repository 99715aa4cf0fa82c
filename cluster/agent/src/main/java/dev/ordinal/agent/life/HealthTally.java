package dev.ordinal.agent.life;

import dev.ordinal.manager.model.HealthStatus;

/** Turns the results of a container's health checks into its health, by the rules of Docker. */
public final class HealthTally {
  /** The longest pause between checks in the start period. */
  private static final long START_INTERVAL_MILLIS = 5_000;

  private final long intervalMillis;
  private final long startPeriodMillis;
  private final int retries;
  private HealthStatus health = HealthStatus.UNKNOWN;
  private int failures;

  /**
   * @param startPeriodMillis failures this soon after the start do not count, until a check passes
   * @param retries this many failures in a row make the container unhealthy
   */
  public HealthTally(long intervalMillis, long startPeriodMillis, int retries) {
    this.intervalMillis = intervalMillis;
    this.startPeriodMillis = startPeriodMillis;
    this.retries = retries;
  }

  /** The time until the next check, for a container that has run for {@code ranMillis}. */
  public long pauseMillis(long ranMillis) {
    return isStarting(ranMillis) ? Math.min(intervalMillis, START_INTERVAL_MILLIS) : intervalMillis;
  }

  /** Counts a check that began {@code ranMillis} after the start, and returns the health. */
  public HealthStatus count(boolean hasPassed, long ranMillis) {
    if (hasPassed) {
      failures = 0;
      health = HealthStatus.HEALTHY;
    } else if (!isStarting(ranMillis) && ++failures >= retries) {
      failures = retries;
      health = HealthStatus.UNHEALTHY;
    }
    return health;
  }

  private boolean isStarting(long ranMillis) {
    return health == HealthStatus.UNKNOWN && ranMillis < startPeriodMillis;
  }
}
