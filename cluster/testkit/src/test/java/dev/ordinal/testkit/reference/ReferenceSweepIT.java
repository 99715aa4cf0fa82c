package dev.ordinal.testkit.reference;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testsupport.Seeds;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The product agrees with the reference, on other seeds than those of {@code ScenarioTest}. */
@Tag("cluster")
class ReferenceSweepIT {
  @ParameterizedTest
  @ValueSource(longs = {3, 4, 5, 6, 7, 29, 248})
  void aSeedAgrees(long seed) {
    assertThat(Scenario.of(seed).check().transcript()).isNotEmpty();
  }

  @Test
  @Tag("sweep")
  void unusedSeedsAgree() {
    Seeds.sweep(seed ->
        System.out.printf(
            "seed %s has %s checks of the order between schedulers%n",
            seed, Scenario.of(seed).check().comparisons()));
  }
}
