package dev.ordinal.common;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.random.RandomGenerator;

/**
 * Exponential backoff with jitter. The ceiling doubles with each failure, up to a maximum. A delay
 * is between half of the ceiling and all of it, so callers that failed together retry apart.
 *
 * <p>{@link #next} and {@link #reset} count failures, and are not thread-safe. Callers that count
 * for themselves may share one instance and call {@link #delay}.
 */
public final class Backoff {
  private final Duration first;
  private final Duration max;
  private final RandomGenerator random;
  private int counted;

  /** Creates a backoff whose ceiling grows from {@code first} to {@code max}. */
  public Backoff(Duration first, Duration max) {
    this(first, max, () -> ThreadLocalRandom.current().nextLong());
  }

  /** Creates a backoff that takes its jitter from {@code random}. */
  public Backoff(Duration first, Duration max, RandomGenerator random) {
    if (first.isNegative() || max.isNegative()) {
      throw new IllegalArgumentException(
          "a backoff from " + first + " to " + max + " is negative; use zero or more");
    }
    this.first = first;
    this.max = max;
    this.random = random;
  }

  /** Counts a failure, and returns the delay before the next attempt. */
  public Duration next() {
    counted = Math.min(counted + 1, Long.SIZE);
    return delay(counted);
  }

  /** Forgets the counted failures. */
  public void reset() {
    counted = 0;
  }

  /** Returns the delay after {@code failures} failures in a row, counted from 1. */
  public Duration delay(int failures) {
    Duration ceiling = ceiling(first, max, failures);
    return ceiling.minusNanos(random.nextLong(ceiling.toNanos() / 2 + 1));
  }

  /** Returns the delay without jitter, for code that must be deterministic. */
  public static Duration ceiling(Duration first, Duration max, int failures) {
    Duration ceiling = first;
    for (int i = 1; i < Math.min(failures, Long.SIZE) && ceiling.compareTo(max) < 0; i++) {
      ceiling = ceiling.multipliedBy(2);
    }
    return ceiling.compareTo(max) < 0 ? ceiling : max;
  }
}
