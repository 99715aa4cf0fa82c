package dev.ordinal.simulation.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A planted bug counts as found only by the invariant that it breaks. */
class MutantHuntTest {
  private static final Mutant BUG = new Mutant("a bug", 5, 4, "I1 agreement", "A:1", List.of());
  private static final String EXPECTED = "I1 agreement: two values";
  private static final String OTHER = "I4 pointers: a long tail";

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        OTHER,
        "I1 agreement of clocks: they differ",
        "the simulator itself works: java.lang.IllegalStateException: " + EXPECTED
      })
  void aCrashOrAnotherViolationDoesNotFindIt(String finding) {
    MutantHunt hunt = MutantHunt.ifOutdated(BUG, _ -> _ -> finding).orElseThrow();
    assertThat(hunt.survived()).isTrue();
    assertThat(hunt.toString()).contains("violates 'I1 agreement'; found instead: " + finding);
  }

  @Test
  void theRecordedSeedRunsWithTheRecordedSteps() {
    assertThat(
            MutantHunt.ifOutdated(
                BUG, steps -> seed -> seed == 4 && steps.equals("A:1") ? EXPECTED : OTHER))
        .isEmpty();
  }

  @Test
  void anOutdatedRecordIsReportedWithASeedOfTheGenerator() {
    MutantHunt hunt =
        MutantHunt.ifOutdated(BUG, steps -> seed -> seed == 3 && steps.isEmpty() ? EXPECTED : OTHER)
            .orElseThrow();

    assertThat(hunt.survived()).isFalse();
    assertThat(hunt.toString()).contains("write 'try 3' in its title");
  }
}
