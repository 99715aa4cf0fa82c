package dev.ordinal.journal.state;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.catchThrowable;

import dev.ordinal.journal.model.JournalCoverage;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongConsumer;
import java.util.stream.LongStream;

/**
 * Looks for a seed on which a planted bug breaks the check that it names. A crash or another check
 * does not count, and the same seed must pass without the bug.
 */
final class MutantSearch {
  private static final int SEEDS_MAX = 400;
  private static final int CONTROL_SEEDS = 20;

  private final LongConsumer control;
  private final Set<Long> passedByControl = ConcurrentHashMap.newKeySet();

  /** The {@code control} runs a seed through the same wrappers as the mutants, without a bug. */
  MutantSearch(LongConsumer control) {
    this.control = control;
  }

  static LongConsumer runs(JournalRun.Variant variant, JournalRun.Stores stores) {
    return seed -> new JournalRun(seed, variant, new JournalCoverage(), stores).run();
  }

  /** Starts at {@code knownSeed}. If that seed is outdated, it fails and names a new one. */
  void assertBreaks(Check check, long knownSeed, LongConsumer mutant) {
    long seed = seedThatBreaks(check, knownSeed, mutant);
    if (!passedByControl.contains(seed)) {
      assertThatCode(() -> control.accept(seed))
          .as("seed %d without the bug", seed)
          .doesNotThrowAnyException();
      passedByControl.add(seed);
    }
    if (seed != knownSeed) {
      throw new AssertionError(check + ": replace the known seed " + knownSeed + " with " + seed);
    }
  }

  /** Runs the first seeds without a bug. */
  void assertControlPasses() {
    assertThatCode(() -> LongStream.rangeClosed(1, CONTROL_SEEDS).forEach(control))
        .doesNotThrowAnyException();
  }

  private static long seedThatBreaks(Check check, long firstSeed, LongConsumer mutant) {
    Throwable other = null;
    for (int i = 0; i < SEEDS_MAX; i++) {
      long seed = firstSeed + i;
      Throwable failure = catchThrowable(() -> mutant.accept(seed));
      if (failure != null && check.raised(failure)) {
        return seed;
      }
      if (other == null) {
        other = failure;
      }
    }
    throw new AssertionError(
        "none of %d seeds from %d breaks %s; found instead: %s"
            .formatted(SEEDS_MAX, firstSeed, check, other == null ? "nothing" : other),
        other);
  }
}
