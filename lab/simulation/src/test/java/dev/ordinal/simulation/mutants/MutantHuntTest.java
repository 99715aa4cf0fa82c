package dev.ordinal.simulation.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A planted bug counts as found only by the invariant that it breaks. */
class MutantHuntTest {
  private static final Mutant BUG = new Mutant("a bug", 5, 4, "I1 agreement", List.of());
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
    MutantHunt hunt = MutantHunt.knownSeedFirst(BUG, _ -> finding);
    assertThat(hunt.survived()).isTrue();
    assertThat(hunt.toString()).contains("violates 'I1 agreement'; found instead: " + finding);
  }

  @Test
  void theRecordedSeedComesFirst() {
    MutantHunt hunt = MutantHunt.knownSeedFirst(BUG, _ -> EXPECTED);
    assertThat(hunt.survived()).isFalse();
    assertThat(hunt.seeds()).isEqualTo(4);
  }

  @Test
  void theSearchGoesOnIfTheRecordedSeedShowsSomethingElse() {
    MutantHunt hunt = MutantHunt.knownSeedFirst(BUG, seed -> seed == 3 ? EXPECTED : OTHER);
    assertThat(hunt.survived()).isFalse();
    assertThat(hunt.toString()).contains("seed 3 violates", "record this seed");
  }
}
