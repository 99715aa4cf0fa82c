package dev.ordinal.client;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future that detects self-deadlock: waiting for it throws on a thread that must run to complete
 * it. Its dependent futures do the same.
 */
final class Promise<T> extends CompletableFuture<T> {
  private final Runnable checkMayWait;

  /**
   * @param checkMayWait throws {@link IllegalStateException} on such a thread
   */
  Promise(Runnable checkMayWait) {
    this.checkMayWait = checkMayWait;
  }

  @Override
  public <U> CompletableFuture<U> newIncompleteFuture() {
    return new Promise<>(checkMayWait);
  }

  @Override
  public T get() throws InterruptedException, ExecutionException {
    check();
    return super.get();
  }

  /** A timeout of 0 only polls, which is safe on any thread. */
  @Override
  public T get(long timeout, TimeUnit unit)
      throws InterruptedException, ExecutionException, TimeoutException {
    if (timeout > 0) {
      check();
    }
    return super.get(timeout, unit);
  }

  @Override
  public T join() {
    check();
    return super.join();
  }

  private void check() {
    if (!isDone()) {
      checkMayWait.run();
    }
  }
}
