package dev.ordinal.journal.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.junit.jupiter.api.Test;

/** Only the named check finds a planted bug. */
final class MutantSearchTest {
  private final List<Long> controlSeeds = new ArrayList<>();
  private final MutantSearch search = new MutantSearch(controlSeeds::add);

  @Test
  void anOutdatedSeedFailsWithTheNextOneThatBreaksTheSameCheck() {
    LongConsumer mutant = seed -> violate(seed == 3 ? Check.CLOCK : Check.CLAIMS);
    assertThatThrownBy(() -> search.assertBreaks(Check.CLOCK, 1, mutant))
        .hasMessageContaining("replace the known seed 1 with 3");
    assertThat(controlSeeds).containsExactly(3L);
  }

  @Test
  void anotherCheckDoesNotCount() {
    assertSurvives(_ -> violate(Check.CLAIMS), "CLAIMS");
  }

  @Test
  void aCrashDoesNotCountWhateverItSays() {
    assertSurvives(
        _ -> {
          throw new IllegalStateException("[CLOCK: slot 1]");
        },
        "IllegalStateException");
  }

  @Test
  void anotherIllegalStateIsNotTheCollectionLimit() {
    assertThat(Check.COLLECTION_LIMIT.raised(new IllegalStateException("closed"))).isFalse();
  }

  @Test
  void anUnnamedAssertionDoesNotCount() {
    assertSurvives(
        _ -> {
          throw new AssertionError();
        },
        "AssertionError");
  }

  @Test
  void aBugThatBreaksNothingSurvives() {
    assertSurvives(_ -> {}, "nothing");
  }

  @Test
  void aSeedThatAlsoFailsWithoutTheBugDoesNotCount() {
    LongConsumer failing = _ -> violate(Check.CLOCK);
    assertThatThrownBy(() -> new MutantSearch(failing).assertBreaks(Check.CLOCK, 7, failing))
        .hasMessageContaining("seed 7 without the bug");
  }

  private void assertSurvives(LongConsumer mutant, String found) {
    assertThatThrownBy(() -> search.assertBreaks(Check.CLOCK, 1, mutant))
        .hasMessageContainingAll("breaks CLOCK; found instead", found);
  }

  private static void violate(Check check) {
    throw new AssertionError("[" + check + ": slot 1] differs from the model");
  }
}
