package dev.ordinal.server.wiring;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Repeats a poll on a shared timer. The poll returns the pause before the next one. */
final class PollTimer implements AutoCloseable {
  private final ScheduledExecutorService timer;
  private final Supplier<Duration> poll;
  private final Consumer<Throwable> failed;
  private @Nullable Future<?> next;
  private boolean isClosed;

  /** Starts at once. The first failure ends the polls, and goes to {@code failed}. */
  PollTimer(ScheduledExecutorService timer, Supplier<Duration> poll, Consumer<Throwable> failed) {
    this.timer = timer;
    this.poll = poll;
    this.failed = failed;
    pollAfter(Duration.ZERO);
  }

  private synchronized void pollAfter(Duration pause) {
    if (!isClosed) {
      next = timer.schedule(this::run, pause.toNanos(), TimeUnit.NANOSECONDS);
    }
  }

  private void run() {
    try {
      pollAfter(poll.get());
    } catch (RuntimeException | Error e) {
      failed.accept(e);
    }
  }

  /** Does not wait for the present poll. */
  @Override
  public synchronized void close() {
    isClosed = true;
    if (next != null) {
      next.cancel(false);
    }
  }
}
