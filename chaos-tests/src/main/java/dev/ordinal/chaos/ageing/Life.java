package dev.ordinal.chaos.ageing;

import dev.ordinal.journal.retention.RetentionPolicy;
import java.time.Duration;

/**
 * What one store lives through.
 *
 * @param span of replicated time
 * @param step the replicated time that passes between two flushes
 */
record Life(String name, Duration span, Duration step, Traffic traffic, RetentionPolicy retention) {
  /** The run measures at the end of each of these equal periods. */
  static final int PERIODS = 32;

  private static final int LATE_RESTARTS = 4;

  /**
   * What clients do in one step.
   *
   * @param smallWrites transactions with a small value
   * @param largeWrites transactions with a value that goes into a blob file
   * @param keys how many keys have small values; a tenth as many have large ones
   */
  record Traffic(int smallWrites, int largeWrites, int keys) {}

  long steps() {
    return span.dividedBy(step);
  }

  /** How many steps are done at the end of {@code period}, which counts from 1. */
  long stepsThrough(int period) {
    return steps() * period / PERIODS;
  }

  double dayAfter(int period) {
    return (double) step.multipliedBy(stepsThrough(period)).toMinutes() / (24 * 60);
  }

  /** Most of the second half has no restart, because a restart hides a leak of memory. */
  static boolean restartsAfter(int period) {
    return period <= PERIODS / 2 ? period % 2 == 0 : period > PERIODS - LATE_RESTARTS;
  }
}
