package dev.ordinal.local;

import dev.ordinal.terminal.Within;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The options of a verb that serves a console beside a local store. */
public final class ConsoleOptions {
  @Within(min = 0, max = 65_535)
  @Option(
      names = "--console-port",
      paramLabel = "PORT",
      description =
          "The console's port on 127.0.0.1 (default: ${DEFAULT-VALUE}); any free one if it is in"
              + " use.")
  private int port = LocalConsole.PORT;

  @Option(names = "--no-console", description = "Do not serve the console.")
  private boolean isOff;

  /** Refuses options that contradict each other. Call it before anything starts. */
  public void check() {
    if (isOff && port != LocalConsole.PORT) {
      throw new IllegalArgumentException(
          "--console-port %d has no effect with --no-console; give one of them".formatted(port));
    }
  }

  /** Empty with {@code --no-console}. */
  public Optional<Integer> port() {
    return isOff ? Optional.empty() : Optional.of(port);
  }
}
