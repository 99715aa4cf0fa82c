package dev.ordinal.cli.verb;

import dev.ordinal.cli.undo.NamedKeys;
import dev.ordinal.client.Tenure;
import dev.ordinal.terminal.Durations;
import dev.ordinal.terminal.Grammar;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The time to live of the expiring keys that {@code revert} and {@code import} write. */
final class TimeToLiveOption {
  private static final Duration DEFAULT = Duration.ofMinutes(10);

  @Option(
      names = "--ttl",
      paramLabel = "TIME",
      converter = Grammar.TimeWithUnit.class,
      description =
          "The time to live of each expiring key that is written without its lease. Default: 10m.")
  private @Nullable Duration given;

  boolean isGiven() {
    return given != null;
  }

  Tenure tenure() {
    return Tenure.limited(time());
  }

  private Duration time() {
    return Objects.requireNonNullElse(given, DEFAULT);
  }

  /** Names the {@code keys} that get it. */
  void report(NamedKeys keys, Consumer<String> say) {
    keys.report(
        say,
        "these keys get a time to live of %s: ".formatted(Durations.text(time())),
        "; --ttl sets another");
  }
}
