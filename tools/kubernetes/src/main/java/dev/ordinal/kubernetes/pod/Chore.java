package dev.ordinal.kubernetes.pod;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.terminal.Complaint;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats a task on a thread of its own. It logs each new kind of failure once. */
final class Chore implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Chore.class);

  private final String purpose;
  private final Duration pause;
  private final Runnable task;
  private final CountDownLatch closing = new CountDownLatch(1);
  private final Thread thread = Thread.ofPlatform().name("chore").daemon().unstarted(this::repeat);
  private volatile Optional<String> failure = Optional.empty();

  /** {@code purpose} completes the words "cannot …". */
  Chore(String purpose, Duration pause, Runnable task) {
    this.purpose = purpose;
    this.pause = pause;
    this.task = task;
  }

  void start() {
    thread.start();
  }

  /** Why the latest run failed, if it did. */
  Optional<String> failure() {
    return failure;
  }

  private void repeat() {
    do {
      try {
        task.run();
        failure = Optional.empty();
      } catch (RuntimeException e) {
        Optional<String> now = Optional.of("cannot %s: %s".formatted(purpose, describe(e)));
        if (!now.equals(failure)) {
          LOG.warn(now.orElseThrow());
        }
        failure = now;
      }
    } while (!Uninterruptibles.awaitUninterruptibly(closing, pause));
  }

  /** The library wraps what the network reported in exceptions that say nothing. */
  static String describe(RuntimeException failure) {
    if (failure instanceof KubernetesClientException api) {
      return api.getStatus() == null
          ? String.valueOf(Throwables.getRootCause(api))
          : api.getStatus().getMessage();
    }
    return Complaint.words(failure);
  }

  /** Waits for the current run. An interrupt could close RocksDB under a running thread. */
  @Override
  public void close() {
    closing.countDown();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
