package dev.ordinal.testkit.sweep;

import dev.ordinal.testsupport.Seeds;

/** Adds to the failure of a seed the command that repeats it. */
public final class Repeatable {
  private Repeatable() {}

  /** Runs one seed. {@code sweep} is the {@code CLASS#METHOD} that takes any seed of this trial. */
  public static void run(String sweep, long seed, Seeds.Trial trial) {
    try {
      trial.run(seed);
    } catch (Exception | AssertionError failure) {
      throw new AssertionError(
          "repeat it with: .ci/check --long %s -Dordinal.seed=%s".formatted(sweep, seed), failure);
    }
  }
}
