package dev.ordinal.simulation.mutants;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.LongFunction;

/**
 * How one planted bug was looked for.
 *
 * @param seeds the last seed that was run; it shows the bug if any does
 * @param violation what that one showed; for a survivor, the first crash or other violation, or
 *     empty
 */
public record MutantHunt(Mutant mutant, long seeds, String violation) {
  /**
   * Runs one seed after the other until one shows {@code mutant}, or its budget is used up.
   *
   * @param checkout where the sources are that it is planted in
   * @param checkType says what is wrong with a seed, empty if nothing is; made anew, with the
   *     mutant in what it uses
   */
  public static MutantHunt of(
      Mutant mutant, Path checkout, Class<? extends LongFunction<String>> checkType) {
    return search(mutant, MutantLoader.plant(mutant, checkout, checkType));
  }

  /**
   * Runs the recorded seed, with the recorded steps if there are any. Returns empty if that shows
   * the bug. Otherwise the record is outdated, and this returns the search for a new seed.
   */
  public static Optional<MutantHunt> ifOutdated(
      Mutant mutant, Path checkout, Class<? extends LongFunction<String>> checkType) {
    return ifOutdated(mutant, steps -> MutantLoader.plant(mutant, checkout, checkType, steps));
  }

  static Optional<MutantHunt> ifOutdated(
      Mutant mutant, Function<String, LongFunction<String>> checkOfSteps) {
    return mutant.knownSeed() != 0
            && mutant.isShownBy(checkOfSteps.apply(mutant.steps()).apply(mutant.knownSeed()))
        ? Optional.empty()
        : Optional.of(search(mutant, checkOfSteps.apply("")));
  }

  private static MutantHunt search(Mutant mutant, LongFunction<String> check) {
    String other = "";
    for (long seed = 1; seed <= mutant.seedsMax(); seed++) {
      String violation = check.apply(seed);
      if (mutant.isShownBy(violation)) {
        return new MutantHunt(mutant, seed, violation);
      }
      if (other.isEmpty()) {
        other = violation;
      }
    }
    return new MutantHunt(mutant, mutant.seedsMax(), other);
  }

  /** Whether no seed violated the invariant that the bug breaks. */
  public boolean survived() {
    return !mutant.isShownBy(violation);
  }

  @Override
  public String toString() {
    if (survived()) {
      return "%s: none of %s seeds violates '%s'; found instead: %s"
          .formatted(mutant, seeds, mutant.breaks(), violation.isEmpty() ? "nothing" : violation);
    }
    return "%s: seed %s violates '%s'; write 'try %s' in its title"
        .formatted(mutant, seeds, mutant.breaks(), seeds);
  }
}
