package dev.ordinal.server.read;

import java.time.Duration;
import java.util.function.Consumer;

/**
 * How long a read may wait.
 *
 * @param endNanos on the scale of {@link System#nanoTime}
 * @param onCancel registers an action that runs if the client cancels the read
 */
public record ReadDeadline(long endNanos, Consumer<Runnable> onCancel) {
  /** For a read that nobody cancels. */
  public static ReadDeadline after(Duration wait) {
    return new ReadDeadline(System.nanoTime() + wait.toNanos(), _ -> {});
  }

  /** The remaining time; never negative. */
  public Duration left() {
    return Duration.ofNanos(Math.max(0, endNanos - System.nanoTime()));
  }
}
