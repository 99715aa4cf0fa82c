package dev.ordinal.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.simulation.explore.Exploration;
import dev.ordinal.simulation.explore.Explorer;
import dev.ordinal.simulation.explore.Milestone;
import dev.ordinal.simulation.explore.Scope;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

@Tag("simulation")
class ExplorerIT {
  private static final int STATES_MAX = 5_000_000;

  private static final Set<String> SMALL_NAMES =
      Set.of("repeat", "torn-writes", "restarted-leader", "remove-leader");

  /** A few hundred thousand states at most. */
  static final List<Scope> SMALL =
      Scope.STANDARD.stream().filter(scope -> SMALL_NAMES.contains(scope.name())).toList();

  static final List<Scope> LARGE =
      Scope.STANDARD.stream().filter(scope -> !SMALL.contains(scope)).toList();

  @ParameterizedTest
  @FieldSource("SMALL")
  void everyStateOfASmallScopeIsAsItMustBe(Scope scope) {
    explore(scope);
  }

  @Tag("long")
  @ParameterizedTest
  @FieldSource("LARGE")
  void everyStateOfALargeScopeIsAsItMustBe(Scope scope) {
    explore(scope);
  }

  private static void explore(Scope scope) {
    long started = System.nanoTime();
    Exploration exploration = Explorer.explore(scope, STATES_MAX, _ -> {});
    double seconds = (System.nanoTime() - started) / 1e9;
    System.out.println(new ExplorationText(exploration).text(seconds));
    assertThat(exploration.wrong()).isEmpty();
    assertThat(exploration.complete()).isTrue();
    assertThat(exploration.marks()).containsKeys(marksOf(scope));
  }

  @ParameterizedTest
  @FieldSource("SMALL")
  void everyRunVisitsTheSameStates(Scope scope) {
    Exploration.Sizes once = Explorer.explore(scope, 10_000, _ -> {}).sizes();
    assertThat(Explorer.explore(scope, 10_000, _ -> {}).sizes()).isEqualTo(once);
  }

  /** What a scope that shows something comes across. */
  private static Milestone[] marksOf(Scope scope) {
    Set<Milestone> marks = EnumSet.of(Milestone.A_LEADER, Milestone.SOMETHING_DECIDED);
    if (scope.campaigns().stream().filter(count -> count > 0).count() > 1) {
      marks.add(Milestone.TWO_LEADERS);
    }
    if (scope.faults().crashes() > 0) {
      marks.add(Milestone.A_CRASH);
    }
    if (!scope.next().nextVoters().isEmpty()) {
      marks.add(Milestone.A_NEW_CONFIGURATION);
    }
    return marks.toArray(Milestone[]::new);
  }
}
