package dev.ordinal.simulation;

import dev.ordinal.simulation.trace.Coverage;
import java.util.function.LongFunction;

/** As {@link SeedCheck}, for the runs that end with lasting faults. */
public final class LastingSeedCheck implements LongFunction<String> {
  /** For the class loader. */
  public LastingSeedCheck() {}

  @Override
  public String apply(long seed) {
    return SeedRun.of(Recipe.of(seed).lasting(), new Coverage(), null).message();
  }
}
