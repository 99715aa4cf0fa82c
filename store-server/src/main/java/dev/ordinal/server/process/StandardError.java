package dev.ordinal.server.process;

import java.io.PrintStream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * Makes standard error safe for threads that must not block. If a log collector stops reading, a
 * plain write to its pipe would stop the consensus thread at its next log line.
 */
public final class StandardError {
  private static final int QUEUED_BYTES_MAX = 1 << 20;
  private static final Duration DRAIN_MAX = Duration.ofSeconds(2);

  private static volatile @Nullable LineQueue queue;

  private StandardError() {}

  /** From now on, {@link System#err} never waits. The process must {@link #drain} it to end. */
  public static void neverBlock() {
    LineQueue lines = LineQueue.start(System.err, QUEUED_BYTES_MAX);
    queue = lines;
    System.setErr(new PrintStream(lines, true, System.err.charset()));
  }

  /** Gives the last lines, which often say why the process ends, a moment to be written. */
  public static void drain() {
    LineQueue lines = queue;
    if (lines != null) {
      lines.drain(DRAIN_MAX);
    }
  }

  /** How many lines were lost because nothing read them. */
  public static long droppedLines() {
    LineQueue lines = queue;
    return lines == null ? 0 : lines.droppedLines();
  }
}
