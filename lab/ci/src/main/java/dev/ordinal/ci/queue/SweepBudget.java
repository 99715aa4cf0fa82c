package dev.ordinal.ci.queue;

import java.time.Duration;

/** Where the sweeps of one job begin, and how long they take together. */
public record SweepBudget(long firstSeed, Duration time) {
  /** The fixed seeds of tests lie below this one. */
  public static final long FIRST_UNUSED_SEED = 10_000;

  /** For a job without sweeps. */
  public static final SweepBudget NONE = new SweepBudget(FIRST_UNUSED_SEED, Duration.ZERO);
}
