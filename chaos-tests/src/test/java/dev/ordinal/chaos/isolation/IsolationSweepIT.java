package dev.ordinal.chaos.isolation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.simulation.mutants.Mutant;
import dev.ordinal.simulation.mutants.MutantHunt;
import dev.ordinal.simulation.mutants.Mutants;
import dev.ordinal.testsupport.Seeds;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class IsolationSweepIT {
  static List<Mutant> mutants() {
    return Mutants.read(IsolationRun.class, "isolation.diff");
  }

  /**
   * One seed for each kind of scene. The others have a slower follower beside long slots, and
   * latencies that the first decisions understate.
   */
  @ParameterizedTest
  @ValueSource(longs = {24, 31, 8, 21, 4, 11, 17_498, 17_644, 17_647})
  void aLightClientIsIsolatedFromEachKindOfNeighbour(long seed) {
    check(seed);
  }

  @Test
  @Tag("sweep")
  void aLightClientIsIsolatedForUnusedSeeds() {
    Seeds.sweep(IsolationSweepIT::check);
  }

  @ParameterizedTest
  @MethodSource("mutants")
  @Tag("long")
  void aPlantedBugIsFound(Mutant mutant) {
    assertThat(MutantHunt.ifOutdated(mutant, Path.of(".."), IsolationCheck.class))
        .as("the recorded seed does not show the bug")
        .isEmpty();
  }

  private static void check(long seed) {
    IsolationRun run = IsolationRun.of(seed, null);
    assertThat(run.wrong()).as("%s", run.text()).isEmpty();
  }
}
