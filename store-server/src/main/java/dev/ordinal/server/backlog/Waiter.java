package dev.ordinal.server.backlog;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Who waits for the outcome of a proposal, and for how long.
 *
 * @param deadlineNanos when it gives up
 * @param isGone whether it has given up earlier. It must not block or take a lock
 */
public record Waiter(Sender sender, long deadlineNanos, BooleanSupplier isGone) {
  /** For a client that has not said how long it waits. */
  public static final Duration USUAL_TIMEOUT = Duration.ofSeconds(5);

  /** The longest wait in the queue, whatever the client allows. */
  private static final long TIMEOUT_NANOS_MAX = Duration.ofMinutes(1).toNanos();

  /** A waiter for {@code timeoutNanos} from now on. */
  public static Waiter of(Sender sender, long nowNanos, long timeoutNanos, BooleanSupplier isGone) {
    return new Waiter(sender, nowNanos + Math.clamp(timeoutNanos, 0, TIMEOUT_NANOS_MAX), isGone);
  }

  /** A part of the server, which waits for {@link #USUAL_TIMEOUT}. */
  public static Waiter within(Sender sender, long nowNanos) {
    return of(sender, nowNanos, USUAL_TIMEOUT.toNanos(), () -> false);
  }

  /** The same waiter as another sender. */
  public Waiter as(Sender other) {
    return new Waiter(other, deadlineNanos, isGone);
  }
}
