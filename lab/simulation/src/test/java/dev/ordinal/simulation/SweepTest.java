package dev.ordinal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The core, unharmed, in many different surroundings. */
class SweepTest {
  private static final int SEEDS = 100;
  private static final int SEEDS_OF_A_CAMPAIGN = 2_000;

  @Test
  void everyInvariantHoldsInAHundredRuns() {
    assertThat(sweep(SEEDS).runs()).isEqualTo(SEEDS);
  }

  @Tag("long")
  @Test
  void everythingRareOccursInThousandsOfRunsAndEveryInvariantHolds() {
    SweepReport report = sweep(SEEDS_OF_A_CAMPAIGN);
    assertThat(report.runs()).isEqualTo(SEEDS_OF_A_CAMPAIGN);
    assertThat(report.coverage().missing()).isEmpty();
  }

  private static SweepReport sweep(long seeds) {
    SweepReport report = Sweep.run(Recipe.seeds(1, seeds), 1, _ -> {});
    assertThat(report.violations()).as(new SweepText(report, 0).table()).isEmpty();
    return report;
  }
}
