package dev.ordinal.chaos;

import dev.ordinal.chaos.cluster.Processors;
import org.junit.jupiter.api.TestInfo;

/** The seed of a test with real replicas. Its text is the command that repeats the test. */
public record Seed(long value, String test) {
  /** Returns {@code usual}, unless {@code -Dordinal.seed} names another. */
  public static Seed of(long usual, TestInfo test) {
    return new Seed(
        Long.getLong("ordinal.seed", usual),
        test.getTestClass().orElseThrow().getSimpleName()
            + "#"
            + test.getTestMethod().orElseThrow().getName());
  }

  public Processors processors() {
    return Processors.ofSeed(value);
  }

  @Override
  public String toString() {
    return ".ci/check --long '%s' -Dordinal.seed=%s # %s".formatted(test, value, processors());
  }
}
