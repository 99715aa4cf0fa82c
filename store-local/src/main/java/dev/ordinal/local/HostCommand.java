package dev.ordinal.local;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Runs a local command to completion. */
public final class HostCommand {
  private HostCommand() {}

  /**
   * Runs {@code words} and returns the output.
   *
   * @throws IllegalStateException if the exit code is not 0
   */
  public static String run(String... words) {
    return run("", List.of(words));
  }

  /** The same, with {@code input} to read. */
  public static String run(String input, List<String> words) {
    try {
      Process process = new ProcessBuilder(words).redirectErrorStream(true).start();
      try (var to = process.getOutputStream()) {
        to.write(input.getBytes(StandardCharsets.UTF_8));
      }
      String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      int code = process.waitFor();
      if (code != 0) {
        throw new IllegalStateException(
            "%s ended with exit code %d: %s".formatted(words, code, said.strip()));
      }
      return said;
    } catch (IOException e) {
      throw new UncheckedIOException("cannot run " + words, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException("interrupted while this ran: " + words, e);
    }
  }
}
