package dev.ordinal.client.internal.feed;

import dev.ordinal.client.internal.call.AdaptiveTimeout;
import dev.ordinal.client.internal.loop.SerialExecutor;
import dev.ordinal.common.Host;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Notices that a stream has fallen silent. It counts in two steps, so a pause of this process
 * cannot use up the whole timeout. Confined to the stream's thread.
 */
final class SilenceTimer {
  /** A replica sends a heartbeat after each idle second. */
  private static final Duration OVERDUE = Duration.ofMillis(1_500);

  private final Host host;
  private final SerialExecutor thread;
  private final AdaptiveTimeout timeout;

  private final Consumer<Duration> onSilent;
  private long sinceNanos;
  private boolean isOverdue;
  private @Nullable Future<?> next;

  /**
   * @param onSilent gets the timeout when it has passed
   */
  SilenceTimer(
      Host host, SerialExecutor thread, AdaptiveTimeout timeout, Consumer<Duration> onSilent) {

    this.host = host;
    this.thread = thread;
    this.timeout = timeout;

    this.onSilent = onSilent;
  }

  void start() {
    sinceNanos = host.nanoTime();
    isOverdue = false;
    next = thread.schedule(OVERDUE, this::check);
  }

  /**
   * The replica has given a sign of life.
   *
   * @param isLoading whether the stream would have to start again from its first page
   */
  void heard(boolean isLoading) {
    if (isLoading) {
      timeout.partlyAnswered(sinceNanos, host.nanoTime());
    } else {
      timeout.answered(sinceNanos, host.nanoTime());
    }
    if (isOverdue) {
      stop();
      start();
    }
    resume();
  }

  /** The silence counts from now, because the time that a handler took is not the replica's. */
  void resume() {
    sinceNanos = host.nanoTime();
  }

  void stop() {
    if (next != null) {
      next.cancel(false);
    }
  }

  private void check() {
    long now = host.nanoTime();
    Duration left = OVERDUE.minusNanos(now - sinceNanos);
    if (left.compareTo(Duration.ZERO) > 0) {
      next = thread.schedule(left, this::check);
      return;
    }
    isOverdue = true;
    sinceNanos = now - OVERDUE.toNanos();
    Duration whole = timeout.at(now);
    next = thread.schedule(whole.minus(OVERDUE), () -> expire(whole));
  }

  private void expire(Duration waited) {
    timeout.failed(waited.toNanos());
    onSilent.accept(waited);
  }
}
