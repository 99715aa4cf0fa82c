package dev.ordinal.backup.save;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The threads that repeat the background work of a follower. */
final class FollowChores implements AutoCloseable {
  private final List<Thread> threads = new ArrayList<>();
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Duration retryPause;
  private final Consumer<RuntimeException> failures;

  interface Chore {
    void run() throws InterruptedException;
  }

  FollowChores(Duration retryPause, Consumer<RuntimeException> failures) {
    this.retryPause = retryPause;
    this.failures = failures;
  }

  void every(Supplier<Duration> interval, String name, Chore chore) {
    threads.add(
        Thread.ofPlatform().name("backup-" + name).daemon().start(() -> repeat(interval, chore)));
  }

  private void repeat(Supplier<Duration> interval, Chore chore) {
    try {
      Duration pause = interval.get();
      while (!closed.await(pause.toNanos(), TimeUnit.NANOSECONDS)) {
        pause = succeeds(chore) ? interval.get() : interval.get().plus(retryPause);
      }
    } catch (InterruptedException _) {
      // The backup has stopped.
    }
  }

  private boolean succeeds(Chore chore) throws InterruptedException {
    try {
      chore.run();
      return true;
    } catch (RuntimeException e) {
      if (closed.getCount() > 0) {
        failures.accept(e);
      }
      return false;
    }
  }

  /** Interrupts the chores, and waits for them. */
  @Override
  public void close() {
    closed.countDown();
    threads.forEach(Thread::interrupt);
    threads.forEach(Uninterruptibles::joinUninterruptibly);
  }
}
