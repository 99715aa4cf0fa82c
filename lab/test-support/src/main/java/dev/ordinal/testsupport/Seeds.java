package dev.ordinal.testsupport;

import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The seeds of a test that is tagged {@code sweep}. The runner chooses the first seed and the time,
 * and records how far the sweep came.
 */
public final class Seeds {
  private static final AtomicLong NEXT = new AtomicLong();
  private static volatile long first = 1;
  private static volatile Duration time = Duration.ZERO;

  private Seeds() {}

  /** Tries one seed, and throws if it shows a fault. */
  public interface Trial {
    void run(long seed) throws Exception;
  }

  /**
   * Tries seeds that no recorded run has used, until the time is over. It tries at least one, and
   * stops at the first that fails. {@code -Dordinal.seed=N} tries only N.
   */
  public static void sweep(Trial trial) {
    String only = System.getProperty("ordinal.seed");
    if (only != null) {
      run(trial, Long.parseLong(only));
      return;
    }
    long began = System.nanoTime();
    long seed = first;
    do {
      run(trial, seed++);
    } while (System.nanoTime() - began < time.toNanos());
    NEXT.accumulateAndGet(seed, Math::max);
    ConsoleReport.CONSOLE.printf("seeds %d to %d passed%n", first, seed - 1);
  }

  private static void run(Trial trial, long seed) {
    try {
      trial.run(seed);
    } catch (Exception | AssertionError e) {
      throw new AssertionError("a seed failed; repeat it with -Dordinal.seed=" + seed, e);
    }
  }

  /** Applies to each sweep that begins from now on. */
  static void allow(long firstSeed, Duration timeOfEach) {
    first = firstSeed;
    time = timeOfEach;
    NEXT.set(firstSeed);
  }

  /** Returns the first seed that no sweep has used since {@link #allow}. */
  static long next() {
    return NEXT.get();
  }
}
