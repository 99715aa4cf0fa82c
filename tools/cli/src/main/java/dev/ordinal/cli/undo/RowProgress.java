package dev.ordinal.cli.undo;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Counts rows, and reports the count every two seconds. Short work reports nothing. */
public final class RowProgress implements Runnable {
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(2);
  private static final int COUNT_MIN = 100;

  private final String what;
  private final Consumer<String> say;
  private long count;
  private long dueNanos = System.nanoTime() + INTERVAL_NANOS;

  /** {@code what} follows the count, as in "keys compared". */
  public RowProgress(String what, Consumer<String> say) {
    this.what = what;
    this.say = say;
  }

  /** Counts one row. */
  @Override
  public void run() {
    count++;
    if (count >= COUNT_MIN && System.nanoTime() - dueNanos >= 0) {
      say.accept("%,d %s".formatted(count, what));
      dueNanos = System.nanoTime() + INTERVAL_NANOS;
    }
  }

  public long count() {
    return count;
  }
}
