package dev.ordinal.client.internal.loop;

import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/** Runs tasks one after the other. */
public interface SerialExecutor extends Executor {

  Future<?> schedule(Duration delay, Runnable task);

  /** The thread that runs its tasks; null if there is none now. */
  @Nullable Thread thread();

  /** Whether the caller is one of its tasks. */
  default boolean isCurrent() {
    return Thread.currentThread().equals(thread());
  }

  /** Runs the queued tasks, drops the scheduled ones, and rejects new ones. */
  void shutdown();

  /** Whether its thread computes, or only lacks a processor. In a simulation that takes no time. */
  default boolean isBusy() {
    return false;
  }
}
