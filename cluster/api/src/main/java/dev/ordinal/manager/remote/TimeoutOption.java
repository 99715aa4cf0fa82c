package dev.ordinal.manager.remote;

import dev.ordinal.terminal.Grammar;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Makes the {@code --timeout} of a repeated command count from its first attempt. */
final class TimeoutOption {
  private static final String NAME = "--timeout";

  private TimeoutOption() {}

  /**
   * Returns the arguments with the timeout that is left after {@code elapsed}; empty if none is
   * left. A manager must have accepted them.
   */
  static Optional<List<String>> shortened(List<String> words, Duration elapsed) {
    List<String> result = new ArrayList<>(words);
    for (int i = 0; i < result.size() && !result.get(i).equals("--"); i++) {
      String[] option = result.get(i).split("=", 2);
      if (option[0].equals(NAME)) {
        String value = option.length > 1 ? option[1] : result.remove(i + 1);
        long millisLeft = new Grammar.Time().parse(value).minus(elapsed).toMillis();
        if (millisLeft <= 0) {
          return Optional.empty();
        }
        result.set(i, NAME + "=" + millisLeft / 1_000 + "s" + millisLeft % 1_000 + "ms");
      }
    }
    return Optional.of(result);
  }
}
