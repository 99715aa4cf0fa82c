package dev.ordinal.chaos.isolation;

import java.util.function.LongFunction;

/** The violation of a seed, or empty. It is made by name, in the class loader of a planted bug. */
public final class IsolationCheck implements LongFunction<String> {
  /** For the loader. */
  public IsolationCheck() {}

  @Override
  public String apply(long seed) {
    return IsolationRun.of(seed, null).wrong();
  }
}
