package dev.ordinal.server.wiring;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Repeats a poll that may block, and that returns the pause before the next one. */
final class PollThread implements AutoCloseable {
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Thread thread;

  /** Starts at once. The first failure ends the polls, and goes to {@code failed}. */
  PollThread(String name, Supplier<Duration> poll, Consumer<Throwable> failed) {
    this.thread = Thread.ofPlatform().name(name).daemon().start(() -> repeat(poll, failed));
  }

  private void repeat(Supplier<Duration> poll, Consumer<Throwable> failed) {
    try {
      Duration pause;
      do {
        pause = poll.get();
      } while (!Uninterruptibles.awaitUninterruptibly(closed, pause));
    } catch (RuntimeException | Error e) {
      failed.accept(e);
    }
  }

  /** Waits for the end of the present poll. */
  @Override
  public void close() {
    closed.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
