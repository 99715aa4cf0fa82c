package dev.ordinal.simulation.mutants;

import java.util.List;

/**
 * One planted bug: replacements in source files, each of whose places must occur exactly once, so
 * that a change of the sources which breaks the mutant is noticed. Production code has no switches
 * for bugs: somebody could leave them on.
 *
 * @param seedsMax within how many seeds the simulator must find it; 0: only runs of real replicas
 *     do
 * @param knownSeed the seed that shows it; 0: none is recorded
 * @param breaks the name of the invariant that it breaks
 * @param steps replace those that the known seed generates; empty if none are recorded
 */
public record Mutant(
    String name, int seedsMax, long knownSeed, String breaks, String steps, List<Edit> edits) {
  /** {@code file} is the path behind {@code src/main/java/dev/ordinal/}, or in the checkout. */
  public record Edit(String file, String find, String replace) {}

  public Mutant {
    edits = List.copyOf(edits);
  }

  /**
   * Whether {@code finding} reports the invariant that this bug breaks. A finding is the name of an
   * invariant, a colon, and details.
   */
  public boolean isShownBy(String finding) {
    return finding.startsWith(breaks + ": ");
  }

  @Override
  public String toString() {
    return name;
  }
}
