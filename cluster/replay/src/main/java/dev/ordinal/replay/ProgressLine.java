package dev.ordinal.replay;

import dev.ordinal.terminal.Screen;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.function.Consumer;

/** Shows how far long work is: in one line of a terminal, or else in a line now and then. */
final class ProgressLine implements Consumer<String>, AutoCloseable {
  private final PrintWriter err;
  private final boolean isTerminal = Screen.isThere();
  private final long pauseNanos = Duration.ofMillis(isTerminal ? 200 : 10_000).toNanos();
  private long shownAtNanos = System.nanoTime();

  ProgressLine(PrintWriter err) {
    this.err = err;
  }

  @Override
  public synchronized void accept(String text) {
    if (System.nanoTime() - shownAtNanos >= pauseNanos) {
      shownAtNanos = System.nanoTime();
      erase();
      err.append(text).append(isTerminal ? "" : System.lineSeparator()).flush();
    }
  }

  private void erase() {
    if (isTerminal) {
      err.append("\r\033[K").flush();
    }
  }

  @Override
  public synchronized void close() {
    erase();
  }
}
