package dev.ordinal.backup.archive;

import com.google.common.base.Throwables;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/**
 * Works on a few pieces at once, and returns the results in order. That hides the latency of the
 * destination, uses other cores for compression, and bounds the memory. One thread uses it.
 */
public final class Pipeline<T> implements AutoCloseable {
  private static final int IN_FLIGHT_MAX = 4;

  private final Deque<Future<T>> inFlight = new ArrayDeque<>();
  private final ExecutorService workers =
      Executors.newFixedThreadPool(
          IN_FLIGHT_MAX, Thread.ofPlatform().name("backup-piece-", 1).daemon().factory());

  public boolean isFull() {
    return inFlight.size() >= IN_FLIGHT_MAX;
  }

  public boolean isEmpty() {
    return inFlight.isEmpty();
  }

  public void add(Callable<T> work) {
    inFlight.add(workers.submit(work));
  }

  /** Waits for the oldest work, and returns its result or throws its failure. */
  public T take() throws InterruptedException {
    try {
      return inFlight.remove().get();
    } catch (ExecutionException e) {
      Throwables.throwIfUnchecked(Objects.requireNonNull(e.getCause()));
      throw new IllegalStateException(e);
    }
  }

  /** Waits for the work in flight, so that nothing is written afterwards. */
  @Override
  public void close() {
    workers.close();
  }
}
