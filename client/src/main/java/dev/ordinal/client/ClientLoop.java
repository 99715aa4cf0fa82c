package dev.ordinal.client;

import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The client's event loop. This single thread does the network I/O of all channels and runs all
 * commit and routing logic, which therefore needs no locks.
 */
final class ClientLoop {
  private static final Logger LOG = LoggerFactory.getLogger(ClientLoop.class);

  /** The slack after a future's deadline, and the time in which the loop must answer a ping. */
  private static final Duration GRACE = Duration.ofSeconds(1);

  private final EventLoopGroup group;
  private final EventLoop loop;
  private final Runnable mayWait = this::checkMayWait;
  private volatile @Nullable Thread thread;

  ClientLoop() {
    ThreadFactory threads = new DefaultThreadFactory("ordinal-client", true);
    this.group =
        new MultiThreadIoEventLoopGroup(
            1,
            task -> {
              Thread started = threads.newThread(task);
              thread = started;
              return started;
            },
            NioIoHandler.newFactory());
    this.loop = group.next();
  }

  EventLoopGroup group() {
    return group;
  }

  /** Runs {@code task} now if called on the loop, and queues it otherwise. Drops it after close. */
  void run(Runnable task) {
    if (loop.inEventLoop()) {
      task.run();
    } else {
      later(task);
    }
  }

  /** Queues {@code task} behind the loop's current work. Drops it after close. */
  void later(Runnable task) {
    try {
      loop.execute(task);
    } catch (RejectedExecutionException e) {
      LOG.atTrace().log("dropped after close");
    }
  }

  /** As {@link #later}, after {@code delay}. An exception of the task is logged here too. */
  void after(Duration delay, Runnable task) {
    try {
      var unused = loop.schedule(() -> later(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      LOG.atTrace().log("dropped after close");
    }
  }

  boolean inLoop() {
    return loop.inEventLoop();
  }

  void checkMayWait() {
    if (loop.inEventLoop()) {
      throw new IllegalStateException(
          "this thread completes the client's futures and must not wait; chain with an Async"
              + " method or use commitAsync");
    }
  }

  /** A future that will complete on the loop. */
  <T> CompletableFuture<T> promise() {
    return new Promise<>(mayWait);
  }

  /**
   * Waits for a future of this client. Every future has its own deadline, but a callback that
   * blocks the loop would keep it from completing. After {@code limit}, this method checks for
   * that.
   *
   * @throws OrdinalException if the future failed, or the loop is blocked
   * @throws InterruptedException if the thread is interrupted while it waits
   */
  <T> T await(CompletableFuture<T> future, Duration limit) throws InterruptedException {
    checkMayWait();
    Duration timeout = limit.plus(GRACE);
    CompletableFuture<?> sign = CompletableFuture.completedFuture(this);
    while (true) {
      try {
        return future.get(timeout.toNanos(), TimeUnit.NANOSECONDS);
      } catch (ExecutionException e) {
        OrdinalException failure = OrdinalException.of(e);
        failure.addSuppressed(new IllegalStateException("waited for here"));
        throw failure;
      } catch (TimeoutException overdue) {
        if (!sign.isDone()) {
          throw blocked();
        }
        sign = ping();
        timeout = GRACE;
      }
    }
  }

  /**
   * Waits for work that also finishes unattended. It does not wait on the loop, and an interrupt
   * ends the wait and leaves the flag set.
   */
  void linger(CompletableFuture<?> future, Duration limit) {
    if (inLoop()) {
      return;
    }
    try {
      var unused = await(future, limit);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (OrdinalException e) {
      LOG.atDebug().setCause(e).log("stopped waiting");
    }
  }

  /** A ping: completes when the loop runs it. */
  CompletableFuture<Void> ping() {
    CompletableFuture<Void> sign = new CompletableFuture<>();
    later(() -> sign.complete(null));
    return sign;
  }

  private OrdinalException blocked() {
    IllegalStateException place = new IllegalStateException("the client's thread is here");
    Thread present = thread;
    if (present != null) {
      place.setStackTrace(present.getStackTrace());
    }
    return new OrdinalException(
        OrdinalException.Kind.TIMED_OUT,
        "a callback is blocking the client's event loop; the cause shows where",
        place);
  }

  void close() {
    var unused = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }
}
