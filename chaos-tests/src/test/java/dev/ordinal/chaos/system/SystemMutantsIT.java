package dev.ordinal.chaos.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.simulation.mutants.Mutant;
import dev.ordinal.simulation.mutants.MutantHunt;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("system")
@Tag("long")
class SystemMutantsIT {
  @ParameterizedTest
  @MethodSource("dev.ordinal.chaos.system.SystemCheck#mutants")
  void isFound(Mutant mutant) {
    assertThat(MutantHunt.ifOutdated(mutant, Path.of(".."), SystemCheck.class))
        .as("the recorded seed does not show the bug")
        .isEmpty();
  }
}
