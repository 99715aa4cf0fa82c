package dev.ordinal.simulation.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.simulation.damage.DamagedLog;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("simulation")
class LogMutantsIT {
  static List<Mutant> mutants() {
    return Mutants.ofLogs();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void isFound(Mutant mutant) {
    assertThat(MutantHunt.ifOutdated(mutant, Path.of("..", ".."), DamagedLog.class))
        .as("the recorded seed does not show the bug")
        .isEmpty();
  }
}
