package dev.ordinal.client;

import dev.ordinal.client.internal.loop.NettyTransport;
import dev.ordinal.client.internal.loop.SerialExecutor;
import dev.ordinal.client.internal.loop.Transport;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.common.Host;
import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The real threads and channels of one client, with a monotonic clock that a test can move forward.
 * The timeouts of commits follow that clock.
 */
public final class SkippingTransport implements Transport {
  private final Transport real = new NettyTransport();
  private final AtomicLong skippedNanos = new AtomicLong();
  private final LongSupplier clock;
  private volatile @Nullable Duration skippedPause;

  /** Its clock also runs by itself. */
  public SkippingTransport() {
    this(System::nanoTime);
  }

  private SkippingTransport(LongSupplier clock) {
    this.clock = clock;
  }

  /** Its clock moves only when it is skipped, so a slow machine makes nothing time out. */
  public static SkippingTransport stopped() {
    return new SkippingTransport(() -> 0);
  }

  /** A timer of exactly this length skips it, and fires at once. */
  void skipPausesOf(Duration pause) {
    skippedPause = pause;
  }

  public void skip(Duration time) {
    skippedNanos.addAndGet(time.toNanos());
  }

  /** Returns a step after which {@code time} has passed for the client. */
  Script.Step lasting(Duration time, Script.Step step) {
    return (journal, transaction, answers) -> {
      boolean result = step.act(journal, transaction, answers);
      skip(time);
      return result;
    };
  }

  @Override
  public Host host() {
    return (Host)
        Proxy.newProxyInstance(
            Host.class.getClassLoader(),
            new Class<?>[] {Host.class},
            (proxy, method, arguments) -> onHost(method, arguments));
  }

  private Object onHost(Method method, Object[] arguments) throws Throwable {
    if (method.getName().equals("nanoTime")) {
      return clock.getAsLong() + skippedNanos.get();
    }
    try {
      return method.invoke(real.host(), arguments);
    } catch (InvocationTargetException e) {
      throw Objects.requireNonNull(e.getCause());
    }
  }

  @Override
  public SerialExecutor loop() {
    SerialExecutor loop = real.loop();
    return new SerialExecutor() {
      @Override
      public void execute(Runnable task) {
        loop.execute(task);
      }

      @Override
      public Future<?> schedule(Duration delay, Runnable task) {
        if (!delay.equals(skippedPause)) {
          return loop.schedule(delay, task);
        }
        skip(delay);
        return loop.schedule(Duration.ZERO, task);
      }

      @Override
      public @Nullable Thread thread() {
        return loop.thread();
      }

      @Override
      public boolean isBusy() {
        return loop.isBusy();
      }

      @Override
      public void shutdown() {
        loop.shutdown();
      }
    };
  }

  @Override
  public SerialExecutor newThread(String name) {
    return real.newThread(name);
  }

  @Override
  public ManagedChannel open(
      String hostName,
      int port,
      @Nullable TlsCredentials tls,
      List<ClientInterceptor> interceptors) {
    return real.open(hostName, port, tls, interceptors);
  }

  @Override
  public Deadline deadline(Duration after) {
    return real.deadline(after);
  }
}
