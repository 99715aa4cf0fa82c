package dev.ordinal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testsupport.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the seeds that follow those of {@link SweepTest}. */
@Tag("simulation")
class SweepIT {
  private static final int SEEDS = 2_000;
  private static final int SHORT_THROUGH = 100;

  @Test
  void everyInvariantHoldsInAHundredRuns() {
    int seeds = SHORT_THROUGH - SweepTest.SEEDS;
    SweepReport report = Sweep.run(Recipe.seeds(SweepTest.SEEDS + 1, seeds), 1, _ -> {});
    assertThat(report.violations()).as(new SweepText(report, 0).table()).isEmpty();
    assertThat(report.runs()).isEqualTo(seeds);
  }

  @Test
  @Tag("sweep")
  void everyInvariantHoldsForUnusedSeeds() {
    Seeds.sweep(seed -> {
      SweepReport report = Sweep.run(Recipe.seeds(seed, 1), 1, _ -> {});
      assertThat(report.violations()).as(() -> new SweepText(report, 0).table()).isEmpty();
    });
  }

  /** Coverage needs many seeds, so their number does not depend on the time of a sweep. */
  @Test
  @Tag("long")
  void everythingRareOccursInThousandsOfRunsAndEveryInvariantHolds() {
    SweepReport report = Sweep.run(Recipe.seeds(SHORT_THROUGH + 1, SEEDS), 1, _ -> {});
    assertThat(report.violations()).as(new SweepText(report, 0).table()).isEmpty();
    assertThat(report.runs()).isEqualTo(SEEDS);
    // Only a server's stall detector reports Applying. The simulation of greedy clients has one.
    assertThat(report.coverage().missing())
        .filteredOn(name -> !name.endsWith(" takes Applying"))
        .isSubsetOf(LastingSweepIT.NO_PROGRESS);
  }
}
