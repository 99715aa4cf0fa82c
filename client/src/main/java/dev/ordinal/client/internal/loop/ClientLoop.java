package dev.ordinal.client.internal.loop;

import dev.ordinal.client.OrdinalException;
import dev.ordinal.common.Host;
import io.grpc.CallOptions;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client's event loop. This single thread does the network I/O of all channels and runs all
 * commit and routing logic, which therefore needs no locks.
 */
public final class ClientLoop {
  private static final Logger LOG = LoggerFactory.getLogger(ClientLoop.class);

  /** The slack after a future's deadline, and the time in which the loop must answer a ping. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  /** The time for a ping while the loop is busy, as in the first handshake on a slow machine. */
  private static final Duration BUSY_MAX = Duration.ofSeconds(30);

  /** The time for a ping while something is closed, whether the loop is busy or not. */
  private static final Duration CLOSING_PING_MAX = Duration.ofSeconds(4);

  private final Transport transport;
  private final Host host;
  private final SerialExecutor loop;
  private final Runnable mayWait = this::checkMayWait;

  public ClientLoop() {
    this(new NettyTransport());
  }

  public ClientLoop(Transport transport) {
    this.transport = transport;
    this.host = transport.host();
    this.loop = transport.loop();
  }

  public Transport transport() {
    return transport;
  }

  public Host host() {
    return host;
  }

  public long nanoTime() {
    return host.nanoTime();
  }

  /** The options of a call that fails after {@code timeout}. */
  public CallOptions deadline(Duration timeout) {
    return CallOptions.DEFAULT.withDeadline(transport.deadline(timeout));
  }

  /** Runs {@code task} now if called on the loop, and queues it otherwise. Drops it after close. */
  public void run(Runnable task) {
    if (loop.isCurrent()) {
      task.run();
    } else {
      later(task);
    }
  }

  /** Queues {@code task} behind the loop's current work. Drops it after close. */
  public void later(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException e) {
      LOG.atTrace().log("dropped after close");
    }
  }

  /** As {@link #later}, after {@code delay}. An exception of the task is logged here too. */
  public void after(Duration delay, Runnable task) {
    try {
      var _ = loop.schedule(delay, () -> later(task));
    } catch (RejectedExecutionException e) {
      LOG.atTrace().log("dropped after close");
    }
  }

  public boolean inLoop() {
    return loop.isCurrent();
  }

  public void checkMayWait() {
    if (loop.isCurrent()) {
      throw new IllegalStateException(
          "this thread completes the client's futures and must not wait; chain with an Async"
              + " method or use commitAsync");
    }
  }

  /** A future that will complete on the loop. */
  public <T> CompletableFuture<T> promise() {
    return Promise.on(host, mayWait);
  }

  /**
   * Waits for a future of this client. Every future has its own deadline, but a callback that
   * blocks the loop would keep it from completing. After {@code limit}, this method checks for
   * that.
   *
   * @throws OrdinalException if the future failed, or the loop is blocked
   * @throws InterruptedException if the thread is interrupted while it waits
   */
  public <T> T await(CompletableFuture<T> future, Duration limit) throws InterruptedException {
    checkMayWait();
    Duration timeout = limit.plus(GRACE);
    CompletableFuture<?> sign = CompletableFuture.completedFuture(this);
    long pingedNanos = 0;
    boolean wasBusy = false;
    while (!host.await(future, timeout)) {
      boolean isBusy = loop.isBusy();
      if (sign.isDone()) {
        sign = ping();
        pingedNanos = nanoTime();
      } else if (!(isBusy || wasBusy) || nanoTime() - pingedNanos > BUSY_MAX.toNanos()) {
        throw blocked();
      }
      wasBusy = isBusy;
      timeout = GRACE;
    }
    try {
      return future.get();
    } catch (ExecutionException e) {
      OrdinalException failure = Errors.of(e);
      failure.addSuppressed(new IllegalStateException("waited for here"));
      throw failure;
    }
  }

  /**
   * Waits until something is closed. The caller often holds a monitor that a callback wants, so
   * this gives up much sooner than {@link #await}.
   *
   * @throws OrdinalException if the loop is blocked
   */
  public void awaitClosed(CompletableFuture<?> closed) throws InterruptedException {
    while (!host.await(closed, GRACE)) {
      if (!host.await(CompletableFuture.anyOf(ping(), closed), CLOSING_PING_MAX)) {
        throw blocked();
      }
    }
  }

  /**
   * Waits for work that also finishes unattended. It does not wait on the loop, and an interrupt
   * ends the wait and leaves the flag set.
   */
  public void linger(CompletableFuture<?> future) {
    if (inLoop()) {
      return;
    }
    try {
      awaitClosed(future);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (OrdinalException e) {
      LOG.atDebug().setCause(e).log("stopped waiting");
    }
  }

  /** A ping: completes when the loop runs it. */
  private CompletableFuture<Void> ping() {
    CompletableFuture<Void> sign = new CompletableFuture<>();
    later(() -> sign.complete(null));
    return sign;
  }

  private OrdinalException blocked() {
    IllegalStateException place = new IllegalStateException("the client's thread is here");
    Thread present = loop.thread();
    if (present != null) {
      place.setStackTrace(present.getStackTrace());
    }
    return new OrdinalException(
        OrdinalException.Kind.TIMED_OUT,
        "a callback is blocking the client's event loop; the cause shows where",
        place);
  }

  public void close() {
    loop.shutdown();
  }
}
