package dev.ordinal.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The options that {@code up} and {@code cloud up} share. */
class ConsoleOptionsTest {
  private static ConsoleOptions parse(String... words) {
    ConsoleOptions options = CommandLine.populateCommand(new ConsoleOptions(), words);
    options.check();
    return options;
  }

  @Test
  void noConsoleHasNoPort() {
    assertThat(parse("--no-console").port()).isEmpty();
  }

  @Test
  void aPortForNoConsoleIsRefused() {
    assertThatThrownBy(() -> parse("--no-console", "--console-port=0"))
        .hasMessageContaining("no effect with --no-console");
  }
}
