package dev.ordinal.simulation.mutants;

import java.nio.file.Path;
import java.util.function.LongFunction;

/**
 * How one planted bug was looked for.
 *
 * @param seeds the last seed that was run; it shows the bug if any does
 * @param violation what that one showed; empty if the mutant survived its budget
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
    LongFunction<String> check = MutantLoader.plant(mutant, checkout, checkType);
    String violation = mutant.knownSeed() == 0 ? "" : check.apply(mutant.knownSeed());
    return violation.isEmpty()
        ? search(mutant, check)
        : new MutantHunt(mutant, mutant.knownSeed(), violation);
  }

  private static MutantHunt search(Mutant mutant, LongFunction<String> check) {
    for (long seed = 1; seed <= mutant.seedsMax(); seed++) {
      String violation = check.apply(seed);
      if (!violation.isEmpty()) {
        return new MutantHunt(mutant, seed, violation);
      }
    }
    return new MutantHunt(mutant, mutant.seedsMax(), "");
  }

  public boolean survived() {
    return violation.isEmpty();
  }
}
