package dev.ordinal.common;

import io.netty.channel.IoEventLoop;
import io.netty.channel.IoEventLoopGroup;
import io.netty.channel.IoHandlerFactory;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.ScheduledFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** An event loop whose timers neither spin nor fail in silence. */
public final class TimerEventLoop extends SingleThreadIoEventLoop {
  private static final Logger LOG = LoggerFactory.getLogger(TimerEventLoop.class);
  private static final long HALF_A_MILLI_NANOS = 500_000;

  TimerEventLoop(IoEventLoopGroup group, Executor thread, IoHandlerFactory sockets) {
    super(group, thread, sockets);
  }

  /** A group of such loops, with the JDK's selectors. */
  public static class Group extends MultiThreadIoEventLoopGroup {
    public Group(int loops, ThreadFactory threads) {
      super(loops, threads, NioIoHandler.newFactory());
    }

    @Override
    protected IoEventLoop newChild(Executor thread, IoHandlerFactory sockets, Object... more) {
      return new TimerEventLoop(this, thread, sockets);
    }
  }

  /**
   * Netty rounds the wait for a timer to milliseconds, and spins if that makes it 0. Rounded up, a
   * timer is up to a millisecond late, and an idle program sleeps.
   */
  @Override
  protected long delayNanos(long nowNanos) {
    long nanos = super.delayNanos(nowNanos);
    return nanos <= 0 || nanos == Long.MAX_VALUE ? nanos : nanos + HALF_A_MILLI_NANOS;
  }

  /**
   * Logs exceptions. Otherwise they would stay in an unread future, and silently stop the timer.
   */
  private static Runnable logging(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException | Error e) {
        LOG.atError().setCause(e).log("a timer failed");
        throw e;
      }
    };
  }

  @Override
  public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
    return super.schedule(logging(task), delay, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleAtFixedRate(
      Runnable task, long initialDelay, long period, TimeUnit unit) {
    return super.scheduleAtFixedRate(logging(task), initialDelay, period, unit);
  }

  @Override
  public ScheduledFuture<?> scheduleWithFixedDelay(
      Runnable task, long initialDelay, long delay, TimeUnit unit) {
    return super.scheduleWithFixedDelay(logging(task), initialDelay, delay, unit);
  }
}
