package dev.ordinal.chaos.system;

import dev.ordinal.simulation.mutants.Mutant;
import dev.ordinal.simulation.mutants.Mutants;
import java.util.List;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/**
 * What is wrong with a seed; empty if nothing is. Made by name, in the class loader of a mutant.
 */
public final class SystemCheck implements LongFunction<String> {
  /** For the loader. */
  public SystemCheck() {}

  /** The bugs that it must find. */
  static List<Mutant> mutants() {
    return Stream.of("journal.diff", "conditions.diff", "pools.diff", "placer.diff")
        .flatMap(file -> Mutants.read(SystemRun.class, file).stream())
        .toList();
  }

  @Override
  public String apply(long seed) {
    return SystemRun.of(seed, null).wrong();
  }
}
