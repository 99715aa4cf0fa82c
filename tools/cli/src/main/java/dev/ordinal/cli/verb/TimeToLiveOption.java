package dev.ordinal.cli.verb;

import dev.ordinal.cli.undo.NamedKeys;
import dev.ordinal.cli.undo.TimesToLive;
import dev.ordinal.client.Tenure;
import dev.ordinal.terminal.Durations;
import dev.ordinal.terminal.Grammar;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The time to live of the expiring keys that {@code revert} and {@code import} write. */
final class TimeToLiveOption {
  @Option(
      names = "--ttl",
      paramLabel = "TIME",
      converter = Grammar.TimeWithUnit.class,
      description =
          "The time to live of each expiring key that is written without its lease. Default: the"
              + " time that the key had left.")
  private @Nullable Duration given;

  boolean isGiven() {
    return given != null;
  }

  /** Throws {@link IllegalArgumentException} if no key can have the given time. */
  TimesToLive times() {
    if (given != null) {
      Tenure _ = Tenure.limited(given);
    }
    return new TimesToLive(Optional.ofNullable(given));
  }

  /** Refuses to go on if there are {@code keys}, whose time the user has to choose. */
  static void requireNone(NamedKeys keys, Store store) {
    keys.report(
        problem -> {
          throw store.usage(problem);
        },
        "nothing was written, because the time left to these keys is unknown or over a year: ",
        "; leave them out, or add --ttl, which sets the time to live of all expiring keys");
  }

  /** Names the {@code keys} that get a time to live. */
  void report(NamedKeys keys, Consumer<String> say) {
    keys.report(
        say,
        given == null
            ? "these keys expire after the time that they had left: "
            : "these keys get a time to live of %s: ".formatted(Durations.text(given)),
        "");
  }
}
