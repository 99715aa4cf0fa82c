package dev.ordinal.batch;

import java.io.PrintWriter;
import java.time.Duration;

/** Tells on standard error how far long work has come, once every two seconds. */
final class ProgressLines implements Jobs.Progress {
  private static final long PAUSE_NANOS = Duration.ofSeconds(2).toNanos();

  private final String verb;
  private final PrintWriter err;
  private long lastNanos = System.nanoTime();
  private int lastDone = -1;

  ProgressLines(String verb, PrintWriter err) {
    this.err = err;
    this.verb = verb;
  }

  @Override
  public void reached(int done, int all) {
    if (done < all && done != lastDone && System.nanoTime() - lastNanos >= PAUSE_NANOS) {
      lastNanos = System.nanoTime();
      lastDone = done;
      err.printf("%d of %d jobs %s%n", done, all, verb);
    }
  }
}
