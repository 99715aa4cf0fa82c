package dev.ordinal.client.internal.loop;

import dev.ordinal.client.internal.tls.NettyTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.common.Host;
import dev.ordinal.common.TimerEventLoop;
import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Real threads, and channels over TCP. */
public final class NettyTransport implements Transport {

  /**
   * The largest reply is a record: a transaction of 4 MiB, with the 4,096 keys of 4 KiB that it may
   * delete by range.
   */
  private static final int INBOUND_BYTES_MAX = 32 << 20;

  private static final long KEEP_ALIVE_SECONDS = 10;
  private static final long KEEP_ALIVE_TIMEOUT_SECONDS = 5;

  private final EventLoopGroup group;
  private final SerialExecutor loop;

  public NettyTransport() {
    GrpcProviders.registerMissing();
    OneThread thread = new OneThread("ordinal-client");
    this.group = new TimerEventLoop.Group(1, thread);
    this.loop = new OnThread(thread, group.next(), this::shutDownLoop);
  }

  private void shutDownLoop() {
    var _ = group.shutdownGracefully(0, 1, TimeUnit.SECONDS);
  }

  public EventLoopGroup group() {
    return group;
  }

  @Override
  public Host host() {
    return Host.system();
  }

  @Override
  public SerialExecutor loop() {
    return loop;
  }

  @Override
  public SerialExecutor newThread(String name) {
    OneThread thread = new OneThread(name);
    ScheduledThreadPoolExecutor executor = new ScheduledThreadPoolExecutor(1, thread);
    executor.setRemoveOnCancelPolicy(true);
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
    return new OnThread(thread, executor, executor::shutdown);
  }

  @Override
  public ManagedChannel open(
      String hostName,
      int port,
      @Nullable TlsCredentials tls,
      List<ClientInterceptor> interceptors) {
    NettyChannelBuilder builder =
        NettyChannelBuilder.forAddress(hostName, port)
            .eventLoopGroup(group)
            .channelType(NioSocketChannel.class)
            .directExecutor()
            .disableRetry()
            .maxInboundMessageSize(INBOUND_BYTES_MAX)
            .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
            .keepAliveTimeout(KEEP_ALIVE_TIMEOUT_SECONDS, TimeUnit.SECONDS)
            .intercept(interceptors);
    return (tls == null ? builder.usePlaintext() : builder.sslContext(NettyTls.grpcClient(tls)))
        .build();
  }

  @Override
  public Deadline deadline(Duration after) {
    return Deadline.after(after.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Makes the thread of an executor, and remembers it. */
  private static final class OneThread implements ThreadFactory {
    private final ThreadFactory threads;
    private volatile @Nullable Thread made;

    OneThread(String name) {
      this.threads = new DefaultThreadFactory(name, true);
    }

    @Override
    public Thread newThread(Runnable task) {
      Thread thread = threads.newThread(task);
      made = thread;
      return thread;
    }
  }

  private record OnThread(OneThread own, ScheduledExecutorService executor, Runnable onShutdown)
      implements SerialExecutor {

    @Override
    public void execute(Runnable task) {
      executor.execute(task);
    }

    @Override
    public Future<?> schedule(Duration delay, Runnable task) {
      return executor.schedule(task, delay.toNanos(), TimeUnit.NANOSECONDS);
    }

    @Override
    public @Nullable Thread thread() {
      return own.made;
    }

    @Override
    public boolean isBusy() {
      Thread thread = own.made;
      // Threads that load the same class block each other.
      return thread != null
          && Set.of(Thread.State.RUNNABLE, Thread.State.BLOCKED).contains(thread.getState());
    }

    @Override
    public void shutdown() {
      onShutdown.run();
    }
  }
}
