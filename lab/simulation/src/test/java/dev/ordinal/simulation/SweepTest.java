package dev.ordinal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** The core, unharmed, in many different surroundings. */
class SweepTest {
  static final int SEEDS = 25;

  @Test
  void everyInvariantHoldsInAFewRuns() {
    SweepReport report = Sweep.run(Recipe.seeds(1, SEEDS), 1, _ -> {});
    assertThat(report.violations()).as(new SweepText(report, 0).table()).isEmpty();
    assertThat(report.runs()).isEqualTo(SEEDS);
  }

  @Test
  void aHealthyMajorityCommitsInAFewRunsWithLastingFaults() {
    assertThat(LongStream.rangeClosed(1, 8).mapToObj(new LastingSeedCheck())).containsOnly("");
  }
}
