package dev.ordinal.simulation;

import dev.ordinal.simulation.trace.Coverage;
import java.util.function.LongFunction;

/**
 * Runs a seed and returns the violation; empty if there is none. Created by reflection in the class
 * loader of a mutant.
 */
public final class SeedCheck implements LongFunction<String> {
  /** For the class loader. */
  public SeedCheck() {}

  @Override
  public String apply(long seed) {
    return SeedRun.of(Recipe.of(seed), new Coverage(), null).message();
  }
}
