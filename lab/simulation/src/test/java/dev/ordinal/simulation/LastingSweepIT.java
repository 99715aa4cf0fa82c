package dev.ordinal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterators;
import dev.ordinal.testsupport.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The guarantee of progress, under faults that stay. */
@Tag("simulation")
class LastingSweepIT {
  @Test
  void aHealthyMajorityCommitsInTimeWhateverTheOthersDo() {
    assertThat(sweep(1, 200).coverage().missing()).isEmpty();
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
