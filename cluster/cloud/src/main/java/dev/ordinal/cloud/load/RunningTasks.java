package dev.ordinal.cloud.load;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

/**
 * When each task became RUNNING: when the manager acknowledged its agent's report, which it does
 * after the commit.
 */
final class RunningTasks {
  /** As of {@link System#nanoTime}, by ARN. */
  private final Map<String, Long> sinceNanos = new HashMap<>();

  private int awaited;

  synchronized void add(String task) {
    sinceNanos.put(task, System.nanoTime());
    if (sinceNanos.size() == awaited) {
      notifyAll();
    }
  }

  /** The number of tasks that have ever become RUNNING. */
  synchronized int count() {
    return sinceNanos.size();
  }

  /** When this task became RUNNING; it must have. */
  synchronized long sinceNanos(String task) {
    return Objects.requireNonNull(sinceNanos.get(task), task);
  }

  /**
   * Waits until {@link #count} is {@code wanted}. For one thread at a time.
   *
   * @throws IllegalStateException if no task becomes RUNNING for a long time
   */
  synchronized void await(int wanted) throws InterruptedException {
    awaited = wanted;
    while (count() < wanted) {
      int before = count();
      TimeUnit.SECONDS.timedWait(this, ApiClient.PATIENCE.toSeconds());
      if (count() == before) {
        throw new IllegalStateException(
            "%d tasks are still not RUNNING after %d s"
                .formatted(wanted - before, ApiClient.PATIENCE.toSeconds()));
      }
    }
  }
}
