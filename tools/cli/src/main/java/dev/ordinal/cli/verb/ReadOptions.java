package dev.ordinal.cli.verb;

import dev.ordinal.client.Consistency;
import dev.ordinal.client.OrderId;
import dev.ordinal.terminal.Grammar;
import dev.ordinal.terminal.Within;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Which order ID a verb reads at. */
final class ReadOptions {
  @Within(min = 0, hint = "it is an order ID, and 'ordinal status' shows the newest")
  @Option(
      names = "--at",
      paramLabel = "ORDER",
      description = "Read at this order ID. Default: a linearizable read of the current state.")
  private @Nullable Long at;

  @Option(
      names = "--latest",
      description = "Read the latest state of any replica, which may be stale.")
  private boolean latest;

  @Within(min = 0)
  @Option(
      names = "--max-age",
      paramLabel = "MILLIS",
      converter = Grammar.LongMillis.class,
      description = "Accept a state that is stale by at most MILLIS (bounded staleness).")
  private @Nullable Long ageMillisMax;

  @Within(min = 0)
  @Option(
      names = "--max-missing",
      paramLabel = "N",
      description = "Accept a state that misses at most N commits, beyond what --max-age allows.")
  private @Nullable Long missingMax;

  /** Throws {@link IllegalArgumentException} if what was given does not go together. */
  Consistency consistency() {
    boolean bounded = ageMillisMax != null || missingMax != null;
    if (Stream.of(at != null, latest, bounded).filter(given -> given).count() > 1) {
      throw new IllegalArgumentException(
          "give one of --at, --latest and a bound (--max-age, --max-missing)");
    }
    if (at != null) {
      return Consistency.at(OrderId.of(at));
    }
    if (bounded) {
      return Consistency.bounded(
          Duration.ofMillis(Objects.requireNonNullElse(ageMillisMax, 0L)),
          Objects.requireNonNullElse(missingMax, 0L));
    }
    return latest ? Consistency.latest() : Consistency.linearizable();
  }
}
