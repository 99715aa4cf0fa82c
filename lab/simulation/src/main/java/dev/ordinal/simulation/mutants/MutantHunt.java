package dev.ordinal.simulation.mutants;

import java.nio.file.Path;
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
   * Like {@link #of}, but tries the known seed first. If a change of the simulation has outdated
   * that seed, the search takes as long as without it.
   */
  public static MutantHunt knownSeedFirst(
      Mutant mutant, Path checkout, Class<? extends LongFunction<String>> checkType) {
    return knownSeedFirst(mutant, MutantLoader.plant(mutant, checkout, checkType));
  }

  static MutantHunt knownSeedFirst(Mutant mutant, LongFunction<String> check) {
    String violation = mutant.knownSeed() == 0 ? "" : check.apply(mutant.knownSeed());
    return mutant.isShownBy(violation)
        ? new MutantHunt(mutant, mutant.knownSeed(), violation)
        : search(mutant, check);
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
    String advice = seeds == mutant.knownSeed() ? "" : "; record this seed in its title";
    return "%s: seed %s violates '%s'%s".formatted(mutant, seeds, mutant.breaks(), advice);
  }
}
