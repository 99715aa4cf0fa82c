package dev.ordinal.server.net;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.NettyTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.common.ListenFailure;
import dev.ordinal.common.TimerEventLoop;
import io.grpc.Attributes;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.handler.ssl.SslContext;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.EventExecutor;
import io.netty.util.internal.ThreadExecutorMap;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The Netty event loops. All gRPC callbacks run directly on them, so none may block. */
public final class EventLoops implements AutoCloseable {
  /** The interval of keep-alive pings on a silent connection, which detect a dead host. */
  private static final long KEEP_ALIVE_SECONDS = 10;

  /**
   * TCP retries a connect with exponential backoff. Dialling again finds a recovered network
   * sooner.
   */
  private static final int CONNECT_MILLIS_MAX = 2_000;

  private final EventLoopGroup group;
  private final EventLoopGroup forClients;
  private final @Nullable InetSocketAddress dialFrom;
  private final Encryption encryption;
  private final PlaintextPeers plaintextPeers = new PlaintextPeers();
  private final @Nullable SslContext dialledTls;
  private final Handshakes clientHandshakes;
  private final Handshakes peerHandshakes;

  /** For plaintext from whatever address the system chooses. */
  public EventLoops(String name, int threads) {
    this(name, threads, null, Encryption.NONE);
  }

  /**
   * For sockets that leave from {@code dialFrom}, whose port the system chooses.
   *
   * @param encryption of connections to peers
   * @throws ListenFailure if that is no address of this machine: no connection would ever leave
   */
  public EventLoops(String name, int threads, @Nullable HostPort dialFrom, Encryption encryption) {
    this.encryption = encryption;
    this.dialFrom = dialFrom == null ? null : bindable(dialFrom);
    TlsCredentials credentials = encryption.credentials();
    this.dialledTls = credentials == null ? null : NettyTls.grpcPeer(credentials);
    this.clientHandshakes = new Handshakes("tls-clients", threads);
    this.peerHandshakes = new Handshakes("tls-peers", 1);
    this.group = new TimerEventLoop.Group(threads, new DefaultThreadFactory(name, true));
    this.forClients =
        threads > 1
            ? group
            : new OverflowLoop(group, new DefaultThreadFactory(name + "-overflow", true));
  }

  private static InetSocketAddress bindable(HostPort local) {
    try (Socket probe = new Socket()) {
      probe.bind(local.socketAddress());
      return local.socketAddress();
    } catch (IOException e) {
      throw new ListenFailure(
          "cannot dial from %s: %s; name an address of this machine"
              .formatted(local.host(), e.getMessage()),
          e);
    }
  }

  EventLoopGroup group() {
    return group;
  }

  /** The loops for the connections of {@code callers}. A single loop may also run consensus. */
  EventLoopGroup groupFor(Listener.Callers callers) {
    return callers == Listener.Callers.PEERS ? group : forClients;
  }

  /** Peers have a thread of their own, so that they never wait behind a storm of clients. */
  public Handshakes handshakes(Listener.Callers callers) {
    return callers == Listener.Callers.PEERS ? peerHandshakes : clientHandshakes;
  }

  /** The event loop of the current thread, which must be one. */
  public static EventExecutor current() {
    return Objects.requireNonNull(ThreadExecutorMap.currentExecutor(), "not an event loop");
  }

  /**
   * Runs tasks on the event loop of the current thread: at once if they come from that thread. It
   * drops them once the loop has ended, together with its connections.
   */
  public static Executor currentDirect() {
    EventExecutor loop = current();
    return task -> {
      if (loop.inEventLoop()) {
        task.run();
        return;
      }
      try {
        loop.execute(task);
      } catch (RejectedExecutionException e) {
        // Nobody is connected any more.
      }
    };
  }

  /**
   * Runs tasks on the event loop of the current thread, after it has read its sockets: it does that
   * before timers, but not before plain tasks. Null if the thread is no event loop.
   */
  public static @Nullable Executor currentAfterSockets() {
    EventExecutor loop = ThreadExecutorMap.currentExecutor();
    return loop == null
        ? null
        : task -> {
          var _ = loop.schedule(task, 0, TimeUnit.NANOSECONDS);
        };
  }

  /** For timers that belong to these sockets. */
  public ScheduledExecutorService timer() {
    return group;
  }

  /**
   * Opens a channel without gRPC's retries, since only the caller knows what is safe to repeat. DNS
   * lookups run on gRPC's threads, because they can take seconds. If gRPC cannot dial {@code to},
   * every call fails at once, as for an unknown name.
   */
  public ManagedChannel dial(HostPort to, int messageBytesMax) {
    if (!to.isDiallable()) {
      return new DeadChannel(to);
    }
    NettyChannelBuilder builder =
        NettyChannelBuilder.forTarget(target(to))
            .eventLoopGroup(group)
            .channelFactory(OntoHeap::socket, InetSocketAddress.class)
            .directExecutor()
            .proxyDetector(_ -> null)
            .withOption(ChannelOption.ALLOCATOR, Buffers.ALL)
            .withOption(ChannelOption.CONNECT_TIMEOUT_MILLIS, CONNECT_MILLIS_MAX)
            .localSocketPicker(new LocalAddress(dialFrom))
            .disableRetry()
            .maxInboundMessageSize(messageBytesMax)
            .keepAliveTime(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
            .keepAliveTimeout(KEEP_ALIVE_SECONDS, TimeUnit.SECONDS);
    encrypt(builder, to);
    return builder.intercept(new DetachedCalls()).build();
  }

  private void encrypt(NettyChannelBuilder builder, HostPort to) {
    if (dialledTls == null || plaintextPeers.contains(to)) {
      builder.usePlaintext();
    } else {
      builder.sslContext(dialledTls);
    }
    if (dialledTls != null && !encryption.required()) {
      builder.intercept(plaintextPeers.watching(to));
    }
  }

  /** The TLS settings of inbound and outbound peer connections. */
  public Encryption encryption() {
    return encryption;
  }

  /** With its scheme: a host called "unix" or "dns" would be taken for one. */
  private static String target(HostPort to) {
    try {
      return new URI("dns", "", "/" + to, null, null).toASCIIString();
    } catch (URISyntaxException e) {
      throw new IllegalArgumentException(to + " cannot be dialled", e);
    }
  }

  /** Null: the system chooses. */
  private static final class LocalAddress extends NettyChannelBuilder.LocalSocketPicker {
    private final @Nullable InetSocketAddress address;

    LocalAddress(@Nullable InetSocketAddress address) {
      this.address = address;
    }

    @Override
    public @Nullable SocketAddress createSocketAddress(SocketAddress to, Attributes attributes) {
      return address;
    }
  }

  @Override
  public void close() {
    for (EventLoopGroup each : List.of(forClients, group)) {
      each.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS);
    }
    clientHandshakes.close();
    peerHandshakes.close();
  }
}
