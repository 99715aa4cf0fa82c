package dev.ordinal.chaos.system;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.simulation.mutants.Mutant;
import dev.ordinal.simulation.mutants.MutantHunt;
import dev.ordinal.simulation.mutants.Mutants;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("system")
@Tag("long")
class SystemMutantsIT {
  static List<Mutant> mutants() {
    return Stream.of("journal.diff", "conditions.diff")
        .flatMap(file -> Mutants.read(SystemRun.class, file).stream())
        .toList();
  }

  @ParameterizedTest
  @MethodSource("mutants")
  void isFound(Mutant mutant) {
    MutantHunt hunt = MutantHunt.knownSeedFirst(mutant, Path.of(".."), SystemCheck.class);
    System.out.println(hunt);
    assertThat(mutant.knownSeed()).as("the recorded seed; %s", hunt).isPositive();
    assertThat(hunt.survived()).as("%s", hunt).isFalse();
  }
}
