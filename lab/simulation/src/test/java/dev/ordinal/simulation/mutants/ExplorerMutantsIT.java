package dev.ordinal.simulation.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.simulation.ScopeCheck;
import dev.ordinal.simulation.explore.Scope;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The explorer finds these bugs. It has its own checks, so each row names the invariant. */
@Tag("simulation")
class ExplorerMutantsIT {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          torn-writes      | a message claims | M1 a promise leaves before it is durable
          slow-disks       | a message claims | M2 an acceptance leaves before it is durable
          repeat           | I6               | M3 half of the members decide
          crash            | I5               | M29 a promise is forgotten by a restart
          restarted-leader | I3               | a leadership is resumed after a restart
          slow-disks       | I22              | an entry is applied before it is durable
          crash            | I7               | M7 a new leader ignores what others have accepted
          """)
  void isFound(String scope, String invariant, String name) {
    Mutant mutant = Mutants.named(name, Mutants.ofConsensus());
    assertThat(
            MutantLoader.plant(mutant, Path.of("..", ".."), ScopeCheck.class).apply(number(scope)))
        .startsWith(invariant + " ");
  }

  private static int number(String scope) {
    return Scope.STANDARD.stream().map(Scope::name).toList().indexOf(scope);
  }
}
