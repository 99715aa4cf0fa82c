package dev.ordinal.simulation.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.simulation.LastingSeedCheck;
import dev.ordinal.simulation.SeedCheck;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("simulation")
@Tag("long")
class MutantsIT {
  static List<Mutant> mutants() {
    return Mutants.ofConsensus();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void isFound(Mutant mutant) {
    assertThat(MutantHunt.ifOutdated(mutant, Path.of("..", ".."), SeedCheck.class))
        .as("the recorded seed does not show the bug")
        .isEmpty();
  }

  static List<Mutant> lastingMutants() {
    return Mutants.ofLastingFaults();
  }

  @ParameterizedTest
  @MethodSource("lastingMutants")
  void isFoundUnderLastingFaults(Mutant mutant) {
    assertThat(MutantHunt.ifOutdated(mutant, Path.of("..", ".."), LastingSeedCheck.class))
        .as("the recorded seed does not show the bug")
        .isEmpty();
  }
}
