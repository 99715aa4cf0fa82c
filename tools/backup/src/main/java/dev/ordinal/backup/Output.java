package dev.ordinal.backup;

import dev.ordinal.common.Printable;
import dev.ordinal.terminal.MomentArgument;
import dev.ordinal.terminal.Screen;
import java.io.PrintWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** Prints results on standard output, and notes and progress on standard error. Thread-safe. */
final class Output implements AutoCloseable {
  private static final Duration ON_SCREEN = Duration.ofMillis(200);
  private static final Duration IN_LOG = Duration.ofSeconds(10);
  private static final String ERASE_LINE = "\r\033[K";

  private final PrintWriter out;
  private final PrintWriter err;
  private final boolean json;
  private final boolean isScreen = Screen.isThere();

  private boolean isWorking;
  private long progressNanos;

  Output(PrintWriter out, PrintWriter err, boolean json) {
    this.out = out;
    this.err = err;
    this.json = json;
  }

  /** Prints {@code value} as one line of JSON, or else the lines of {@code text}. */
  synchronized void result(Object value, Supplier<String> text) {
    endProgress();
    out.println(
        json
            ? JsonMapper.shared().writeValueAsString(value)
            : text.get().lines().map(Printable::line).collect(Collectors.joining("\n")));
    out.flush();
  }

  synchronized void note(String line) {
    endProgress();
    err.println(Printable.line(line));
    err.flush();
  }

  /** Short work shows nothing. A screen shows one changing line, and a log gets few lines. */
  synchronized void progress(String line) {
    long now = System.nanoTime();
    if (!isWorking) {
      isWorking = true;
      progressNanos = now;
    } else if (now - progressNanos >= (isScreen ? ON_SCREEN : IN_LOG).toNanos()) {
      progressNanos = now;
      err.print(isScreen ? ERASE_LINE + line : line + "\n");
      err.flush();
    }
  }

  private void endProgress() {
    if (isWorking && isScreen) {
      err.print(ERASE_LINE);
      err.flush();
    }
    isWorking = false;
  }

  @Override
  public synchronized void close() {
    endProgress();
  }

  static String time(long millis) {
    return MomentArgument.text(Instant.ofEpochMilli(millis));
  }

  static String size(long bytes) {
    return bytes < 1 << 20
        ? "%,.1f KiB".formatted(bytes / 1024.0)
        : "%,.1f MiB".formatted(bytes / 1024.0 / 1024);
  }

  /** For example {@code 1 row} or {@code 1,024 rows}. */
  static String count(long number, String noun) {
    return "%,d %s%s".formatted(number, noun, number == 1 ? "" : "s");
  }
}
