package dev.ordinal.common;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.time.InstantSource;
import java.util.UUID;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The clocks, randomness and threads of the JDK. */
enum SystemHost implements Host {
  INSTANCE;

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public long processorNanos() {
    return Management.THREADS.getCurrentThreadCpuTime();
  }

  @Override
  public InstantSource clock() {
    return InstantSource.system();
  }

  @Override
  public RandomGenerator random() {
    return () -> ThreadLocalRandom.current().nextLong();
  }

  @Override
  public UUID randomUuid() {
    return UUID.randomUUID();
  }

  @Override
  public Worker start(String name, ThreadFactory threads, Runnable body) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    Thread thread =
        threads.newThread(() -> {
          try {
            body.run();
          } finally {
            ended.complete(null);
          }
        });
    thread.setName(name);
    thread.start();
    return new Started(thread, ended);
  }

  @Override
  public void sleep(Duration time) throws InterruptedException {
    TimeUnit.NANOSECONDS.sleep(TimeUnit.NANOSECONDS.convert(time));
  }

  @Override
  public void await(CompletableFuture<?> future) throws InterruptedException {
    try {
      future.get();
    } catch (ExecutionException | CancellationException failed) {
      // The caller gets the failure from the future.
    }
  }

  @Override
  public boolean await(CompletableFuture<?> future, Duration timeout) throws InterruptedException {
    try {
      future.get(TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | CancellationException | TimeoutException noValue) {
      return future.isDone();
    }
  }

  @Override
  public <T extends @Nullable Object> T join(CompletableFuture<T> future) {
    return future.join();
  }

  @Override
  public void onTimeout(CompletableFuture<?> future, Duration timeout, Runnable action) {
    var _ =
        future
            .handle((value, failure) -> false)
            .completeOnTimeout(true, TimeUnit.NANOSECONDS.convert(timeout), TimeUnit.NANOSECONDS)
            .thenAccept(isLate -> {
              if (isLate) {
                action.run();
              }
            });
  }

  private record Started(Thread thread, CompletableFuture<Void> ended) implements Worker {
    @Override
    public void interrupt() {
      thread.interrupt();
    }
  }

  /** Loaded on first use, because it slows the start of short programs. */
  private static final class Management {
    static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  }
}
