package dev.ordinal.simulation;

import dev.ordinal.simulation.trace.Coverage;
import java.util.ArrayList;
import java.util.List;

/**
 * Compares the work of a complete group with that of one that loses a member after a tenth of the
 * time. Delays are fixed, not drawn: otherwise a complete group would be faster just because a
 * quorum can choose the fastest members.
 */
record Throughput(Recipe healthy, long served, List<Long> servedWithout) {
  /** The least share of work that must remain: only the election may cost something. */
  static final double SHARE_MIN = 0.9;

  private static final int TICKS = 1_500;

  Throughput {
    servedWithout = List.copyOf(servedWithout);
  }

  /**
   * Measures with the limits and timing drawn by {@code seed}: one run with all members and one
   * without each. Every sixth seed has five members, the others three.
   */
  static Throughput of(long seed) {
    int members = seed % 6 == 0 ? 5 : 3;
    Recipe healthy =
        Recipe.of(seed)
            .withoutFaults()
            .with("steady", 1)
            .with("members", members)
            .with("delayMax", 50)
            .with("syncMax", 100)
            .with("reportMax", 0)
            .with("turnMax", 0)
            .with("applyMax", 0)
            .with("clients", 2)
            .with("thinkMax", 3_000)
            .with("patience", 5_000)
            .with("safetyTicks", TICKS);
    List<Long> without = new ArrayList<>();
    for (int missing = 1; missing <= members; missing++) {
      without.add(served(healthy.with("missing", missing)));
    }
    return new Throughput(healthy, served(healthy), without);
  }

  private static long served(Recipe recipe) {
    SeedRun run = SeedRun.of(recipe, new Coverage(), null);
    if (run.violation() != null) {
      throw run.violation();
    }
    return run.figures().served();
  }

  boolean isKept() {
    return leastShare() > SHARE_MIN;
  }

  /** The smallest share of work that remained with a missing member. */
  double leastShare() {
    return (double) servedWithout.stream().mapToLong(Long::longValue).min().orElse(0) / served;
  }
}
