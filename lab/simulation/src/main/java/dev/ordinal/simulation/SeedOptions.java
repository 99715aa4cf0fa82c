package dev.ordinal.simulation;

import dev.ordinal.terminal.Within;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for seeds, shared by all simulations. */
public final class SeedOptions {
  @Within(min = 1)
  @Option(
      names = "--seeds",
      paramLabel = "N",
      description = "Number of seeds; default ${DEFAULT-VALUE}.")
  private long count;

  @Within(min = Long.MIN_VALUE)
  @Option(
      names = "--seed-from",
      paramLabel = "S",
      description = "The first seed; default ${DEFAULT-VALUE}.")
  private long first = 1;

  @Within(min = Long.MIN_VALUE)
  @Option(
      names = "--seed",
      paramLabel = "S",
      description = "Replay this seed and print every event.")
  private @Nullable Long replayed;

  /**
   * @param count the default number of seeds
   */
  public SeedOptions(long count) {
    this.count = count;
  }

  public long count() {
    return count;
  }

  public long first() {
    return first;
  }

  /** The seed to replay; null: run a sweep. */
  public @Nullable Long replayed() {
    return replayed;
  }
}
