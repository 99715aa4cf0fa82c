package dev.ordinal.client.internal.loop;

import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import org.jspecify.annotations.Nullable;

/** One user's share of the client's event loop. Shutting it down leaves the loop running. */
public final class SharedLoop implements SerialExecutor {
  private final SerialExecutor loop;
  private volatile boolean isShutDown;

  public SharedLoop(SerialExecutor loop) {
    this.loop = loop;
  }

  @Override
  public void execute(Runnable task) {
    if (isShutDown) {
      throw new RejectedExecutionException("shut down");
    }
    loop.execute(task);
  }

  @Override
  public Future<?> schedule(Duration delay, Runnable task) {
    return loop.schedule(
        delay,
        () -> {
          if (!isShutDown) {
            task.run();
          }
        });
  }

  @Override
  public @Nullable Thread thread() {
    return loop.thread();
  }

  @Override
  public boolean isCurrent() {
    return loop.isCurrent();
  }

  @Override
  public void shutdown() {
    isShutDown = true;
  }
}
