package dev.ordinal.client.internal.loop;

import dev.ordinal.common.Host;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * A future that detects self-deadlock: waiting for it throws on a thread that must run to complete
 * it. Its dependent futures do the same.
 */
public sealed class Promise<T> extends CompletableFuture<T> {
  private final Runnable checkMayWait;

  private Promise(Runnable checkMayWait) {
    this.checkMayWait = checkMayWait;
  }

  /**
   * A future whose waits and timeouts are those of {@code host}.
   *
   * @param checkMayWait throws {@link IllegalStateException} on such a thread
   */
  public static <T> CompletableFuture<T> on(Host host, Runnable checkMayWait) {
    return host.equals(Host.system())
        ? new Promise<>(checkMayWait)
        : new Hosted<>(host, checkMayWait);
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

  /** Lets the plain methods of a future work in a simulation. */
  private static final class Hosted<T> extends Promise<T> {
    private final Host host;

    Hosted(Host host, Runnable checkMayWait) {
      super(checkMayWait);
      this.host = host;
    }

    @Override
    public <U> CompletableFuture<U> newIncompleteFuture() {
      return new Hosted<>(host, super.checkMayWait);
    }

    @Override
    public Executor defaultExecutor() {
      return task -> host.start("ordinal-async", Thread::new, task);
    }

    @Override
    public T get() throws InterruptedException, ExecutionException {
      super.check();
      host.await(this);
      return super.get();
    }

    @Override
    public T get(long timeout, TimeUnit unit)
        throws InterruptedException, ExecutionException, TimeoutException {
      if (timeout > 0) {
        super.check();
        host.await(this, Duration.ofNanos(unit.toNanos(timeout)));
      }
      return super.get(0, unit);
    }

    @Override
    public T join() {
      super.check();
      return isDone() ? super.join() : host.join(this);
    }

    @Override
    public CompletableFuture<T> orTimeout(long timeout, TimeUnit unit) {
      host.onTimeout(
          this,
          Duration.ofNanos(unit.toNanos(timeout)),
          () -> completeExceptionally(new TimeoutException()));
      return this;
    }

    @Override
    public CompletableFuture<T> completeOnTimeout(T value, long timeout, TimeUnit unit) {
      host.onTimeout(this, Duration.ofNanos(unit.toNanos(timeout)), () -> complete(value));
      return this;
    }
  }
}
