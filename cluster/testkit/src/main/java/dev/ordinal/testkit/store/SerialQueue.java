package dev.ordinal.testkit.store;

import dev.ordinal.client.internal.loop.SerialExecutor;
import dev.ordinal.testkit.loop.SimulatedProcess;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** A simulated thread of a client. While one of its tasks waits, the later ones wait too. */
final class SerialQueue implements SerialExecutor {

  private final SimulatedProcess process;
  private final Deque<Runnable> tasks = new ArrayDeque<>();
  private @Nullable Thread thread;
  private boolean isDue;
  private boolean isShutDown;

  SerialQueue(SimulatedProcess process) {
    this.process = process;
  }

  @Override
  public void execute(Runnable task) {
    if (!offer(task)) {
      throw new RejectedExecutionException("shut down");
    }
  }

  /** Queues a task, or returns false after the shutdown. */
  boolean offer(Runnable task) {
    if (isShutDown) {
      return false;
    }
    if (!isDue) {
      process.execute(this::drain);
      isDue = true;
    }
    return tasks.add(task);
  }

  private void drain() {
    thread = Thread.currentThread();
    try {
      while (!tasks.isEmpty() && process.isAlive()) {
        tasks.remove().run();
      }
    } finally {
      thread = null;
      isDue = false;
    }
  }

  @Override
  public Future<?> schedule(Duration delay, Runnable task) {
    CompletableFuture<Boolean> begun = new CompletableFuture<>();
    process.schedule(
        delay,
        () -> {
          if (begun.complete(true)) {
            offer(task);
          }
        });
    return begun;
  }

  @Override
  public @Nullable Thread thread() {
    return thread;
  }

  @Override
  public void shutdown() {
    isShutDown = true;
  }
}
