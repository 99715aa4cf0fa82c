package dev.ordinal.bench.faults;

import dev.ordinal.client.internal.loop.NettyTransport;
import dev.ordinal.client.internal.loop.SerialExecutor;
import dev.ordinal.client.internal.loop.SharedLoop;
import dev.ordinal.client.internal.loop.Transport;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.common.Host;
import io.grpc.ClientInterceptor;
import io.grpc.Deadline;
import io.grpc.ManagedChannel;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One client's share of an event loop. The process has two loops for each processor, as gRPC has
 * for the clients of etcd.
 */
record SharedTransport(Transport shared, SerialExecutor loop) implements Transport {
  private static final List<NettyTransport> ALL =
      Stream.generate(NettyTransport::new)
          .limit(2L * Runtime.getRuntime().availableProcessors())
          .toList();

  private static final AtomicInteger TURN = new AtomicInteger();

  static SharedTransport next() {
    Transport shared = ALL.get(TURN.getAndIncrement() % ALL.size());
    return new SharedTransport(shared, new SharedLoop(shared.loop()));
  }

  @Override
  public Host host() {
    return shared.host();
  }

  @Override
  public SerialExecutor newThread(String name) {
    return shared.newThread(name);
  }

  @Override
  public ManagedChannel open(
      String hostName,
      int port,
      @Nullable TlsCredentials tls,
      List<ClientInterceptor> interceptors) {
    return shared.open(hostName, port, tls, interceptors);
  }

  @Override
  public Deadline deadline(Duration after) {
    return shared.deadline(after);
  }
}
