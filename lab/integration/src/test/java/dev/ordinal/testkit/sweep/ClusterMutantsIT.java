package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.simulation.mutants.Mutant;
import dev.ordinal.simulation.mutants.MutantHunt;
import dev.ordinal.simulation.mutants.MutantLoader;
import dev.ordinal.simulation.mutants.Mutants;
import dev.ordinal.testkit.reference.Scenario;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each planted bug is found by the rule that it breaks. */
@Tag("cluster")
class ClusterMutantsIT {

  private static final Path CHECKOUT = Path.of("..", "..");
  private static final List<Mutant> ALL = Mutants.read(SeededRun.class, "cluster.diff");

  /** One each of a scheduler, the manager and the agent. */
  private static final int FIRST = 3;

  static List<Mutant> first() {
    return ALL.subList(0, FIRST);
  }

  static List<Mutant> others() {
    return ALL.subList(FIRST, ALL.size());
  }

  @ParameterizedTest
  @MethodSource("first")
  void aBugOfEachProgramIsFound(Mutant mutant) {
    hunt(mutant, SeededRun.class);
  }

  @ParameterizedTest
  @MethodSource("others")
  @Tag("long")
  void everyOtherBugIsFound(Mutant mutant) {
    hunt(mutant, SeededRun.class);
  }

  static List<Mutant> ofSharing() {
    return Mutants.read(ContestRun.class, "contest.diff");
  }

  @ParameterizedTest
  @MethodSource("ofSharing")
  @Tag("long")
  void eachInvariantOfSharingFindsItsBug(Mutant mutant) {
    hunt(mutant, ContestRun.class);
  }

  static List<Mutant> ofAttempts() {
    return Mutants.read(AttemptRun.class, "attempts.diff");
  }

  @ParameterizedTest
  @MethodSource("ofAttempts")
  @Tag("long")
  void eachInvariantOfAttemptsFindsItsBug(Mutant mutant) {
    hunt(mutant, AttemptRun.class);
  }

  static List<Mutant> ofWaitingWork() {
    return Mutants.read(SeededRun.class, "reference.diff");
  }

  @ParameterizedTest
  @MethodSource("ofWaitingWork")
  @Tag("long")
  void theReferenceFindsEachBugOfWaitingWork(Mutant mutant) {
    assertThat(
            mutant.steps().isEmpty()
                ? ""
                : new Scenario.BrokenPromise(mutant.steps()).apply(mutant.knownSeed()))
        .as("the recorded steps without the bug")
        .isEmpty();
    assertThat(
            MutantHunt.ifOutdated(mutant, CHECKOUT, Scenario.BrokenPromise.class)
                .map(ClusterMutantsIT::withShrunkSteps))
        .as("the recorded steps do not show the bug")
        .isEmpty();
  }

  private static String withShrunkSteps(MutantHunt hunt) {
    if (hunt.survived()) {
      return hunt.toString();
    }
    return "%s, and these lines after 'breaks':%nsteps:%n%s"
        .formatted(
            hunt,
            MutantLoader.plant(hunt.mutant(), CHECKOUT, Scenario.ShrunkSteps.class)
                .apply(hunt.seeds()));
  }

  private static void hunt(Mutant mutant, Class<? extends LongFunction<String>> run) {
    assertThat(MutantHunt.ifOutdated(mutant, CHECKOUT, run))
        .as("the recorded seed does not show the bug")
        .isEmpty();
  }
}
