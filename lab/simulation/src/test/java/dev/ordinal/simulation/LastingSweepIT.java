package dev.ordinal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterators;
import dev.ordinal.simulation.trace.Coverage;
import dev.ordinal.testsupport.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The guarantee of progress, under faults that stay. */
@Tag("simulation")
class LastingSweepIT {
  /** Only a fault that lasts leads to this, so {@link SweepIT} need not reach it. */
  static final String NO_PROGRESS = "stepped down for NO_PROGRESS";

  @Test
  void aHealthyMajorityCommitsInTimeWhateverTheOthersDo() {
    Coverage coverage = sweep(1, 200).coverage();
    assertThat(coverage.missing()).isEmpty();
    assertThat(coverage.counts()).containsKey(NO_PROGRESS);
  }

  @Test
  @Tag("sweep")
  void aHealthyMajorityCommitsInTimeForUnusedSeeds() {
    Seeds.sweep(seed -> sweep(seed, 1));
  }

  private static SweepReport sweep(long first, int seeds) {
    SweepReport report =
        Sweep.run(Iterators.transform(Recipe.seeds(first, seeds), Recipe::lasting), 1, _ -> {});
    assertThat(report.violations()).as(() -> new SweepText(report, 0).table()).isEmpty();
    return report;
  }
}
