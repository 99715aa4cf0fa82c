package dev.ordinal.cli.demo;

import dev.ordinal.terminal.Screen;
import java.io.PrintStream;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Shows progress on standard error: one line that is overwritten on a terminal, and otherwise a new
 * line every few seconds.
 */
final class LiveLine implements AutoCloseable {
  private static final long TERMINAL_PERIOD_MILLIS = 200;
  private static final long LOG_PERIOD_MILLIS = 2_000;

  /** Moves to the start of the line and clears it. */
  private static final String ANEW = "\r\u001b[K";

  private final PrintStream out;
  private final Progress progress;
  private final LeaderWatch leaders;
  private final int tasks;
  private final boolean terminal = Screen.isThere();

  /** A line that reaches the last column may wrap. */
  private final int lettersMax = Screen.columns() - 1;

  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().daemon().name("live-line").factory());

  private long shownNanos = System.nanoTime();
  private long shownCommits;

  LiveLine(PrintStream out, Progress progress, LeaderWatch leaders, int tasks) {
    this.out = out;
    this.progress = progress;
    this.leaders = leaders;
    this.tasks = tasks;
    long period = terminal ? TERMINAL_PERIOD_MILLIS : LOG_PERIOD_MILLIS;
    var _ = thread.scheduleWithFixedDelay(this::show, period, period, TimeUnit.MILLISECONDS);
  }

  /** Prints an event above the progress line. */
  synchronized void say(String event) {
    out.println((terminal ? ANEW : "") + event);
    if (terminal) {
      show();
    }
  }

  /** Shows the line once more, and leaves it. */
  @Override
  public void close() {
    thread.close();
    show();
    if (terminal) {
      out.println();
    }
  }

  private synchronized void show() {
    long now = System.nanoTime();
    long commits = progress.commits();
    double seconds = Math.max(1e-3, (now - shownNanos) / 1e9);
    String line =
        "placed %,d of %,d  refused %,d  leader %s  %,.0f commits/s"
            .formatted(
                progress.placed(),
                tasks,
                progress.refused(),
                leaders.leader() == 0 ? "none" : "replica " + leaders.leader(),
                (commits - shownCommits) / seconds);
    shownNanos = now;
    shownCommits = commits;
    if (terminal) {
      out.print(ANEW + line.substring(0, Math.min(line.length(), lettersMax)));
    } else {
      out.println(line);
    }
    out.flush();
  }
}
