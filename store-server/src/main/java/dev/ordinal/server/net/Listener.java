package dev.ordinal.server.net;

import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.common.ListenFailure;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.ClientAuth;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One open gRPC port. */
public final class Listener implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
  private static final long DRAIN_SECONDS = 2;

  /**
   * A silent connection is pinged after this time, the shortest that gRPC allows. A host that loses
   * power or network closes no connection, and a connected peer blocks its node ID.
   */
  private static final long SILENCE_SECONDS = 10;

  private static final long ANSWER_SECONDS_MAX = 3;

  /** The HTTP/2 flow control window of one connection. */
  private static final int WINDOW_BYTES = 1 << 20;

  /**
   * The reads of a client's socket in one pass of the event loop, of up to 64 KiB each. With
   * Netty's 16, a few uploads make each pass long, and a commit needs several passes.
   */
  private static final int CLIENT_READS_MAX = 1;

  private final Server server;
  private final HostPort address;

  private Listener(Server server, HostPort address) {
    this.server = server;
    this.address = address;
  }

  /** The kind of callers, and whether TLS requires a certificate of them. */
  public enum Callers {
    /** A certificate is optional. The access rules decide what a client may do without one. */
    CLIENTS(ClientAuth.OPTIONAL),
    /** Clients of etcd's API, under the same rules. */
    ETCD(ClientAuth.OPTIONAL),
    /** Other nodes. */
    PEERS(ClientAuth.REQUIRE);

    private final ClientAuth certificate;

    Callers(ClientAuth certificate) {
      this.certificate = certificate;
    }

    ClientAuth certificate() {
      return certificate;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * The services and settings of a listener.
   *
   * @param fitting customizes the server builder
   */
  public record Offer(
      Callers callers,
      HostPort address,
      Encryption encryption,
      List<ServerServiceDefinition> services,
      Consumer<NettyServerBuilder> fitting,
      int messageBytesMax) {
    public Offer {
      services = List.copyOf(services);
    }
  }

  /** Throws {@link ListenFailure} if the address cannot be listened on. */
  public static Listener open(Offer offer, EventLoops loops) {
    return open(offer, loops, null);
  }

  /** The same, for a port that gives its connections of HTTP/1.1 to {@code http}. */
  public static Listener open(Offer offer, EventLoops loops, SharedPort.@Nullable Http http) {
    HostPort wanted = offer.address();
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(wanted.socketAddress())
            .bossEventLoopGroup(loops.group())
            .workerEventLoopGroup(loops.groupFor(offer.callers()))
            .channelType(NioServerSocketChannel.class)
            .withChildOption(ChannelOption.ALLOCATOR, Buffers.ALL)
            .flowControlWindow(WINDOW_BYTES)
            .directExecutor()
            .addServices(offer.services())
            .maxInboundMessageSize(offer.messageBytesMax())
            .keepAliveTime(SILENCE_SECONDS, TimeUnit.SECONDS)
            .keepAliveTimeout(ANSWER_SECONDS_MAX, TimeUnit.SECONDS)
            .permitKeepAliveTime(1, TimeUnit.SECONDS)
            .permitKeepAliveWithoutCalls(true);
    if (offer.encryption().credentials() != null || http != null) {
      new SharedPort(offer.encryption(), offer.callers(), loops, http).install(builder);
    }
    if (offer.callers() == Callers.PEERS) {
      builder.intercept(new NodesOnly());
    } else {
      builder.withChildOption(
          ChannelOption.RECVBUF_ALLOCATOR,
          new AdaptiveRecvByteBufAllocator().maxMessagesPerRead(CLIENT_READS_MAX));
    }
    offer.fitting().accept(builder);
    Server server = builder.build();
    try {
      server.start();
    } catch (IOException e) {
      throw wanted.listenFailure(offer.callers().toString(), e);
    }
    Listener listener = new Listener(server, wanted.withPort(server.getPort()));
    listener.announce(offer);
    return listener;
  }

  /** The bound address, with the actual port. */
  public HostPort address() {
    return address;
  }

  private void announce(Offer offer) {
    LOG.info("listening on {} for {}", address, offer.callers());
    if (!offer.encryption().required() && !address.isLoopback()) {
      LOG.atWarn()
          .addKeyValue("address", address)
          .log(
              "PLAINTEXT: anyone who can reach this address can read and change everything; {}",
              offer.encryption().credentials() == null
                  ? "'./ordinal cert' makes certificates, and --tls-cert FILE switches TLS on"
                  : "--require-tls refuses it, once all nodes and clients use TLS");
    }
  }

  /** Refuses new calls, and waits briefly for running ones. */
  public void drain() {
    server.shutdown();
    try {
      var _ = server.awaitTermination(DRAIN_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Cancels the remaining calls. */
  @Override
  public void close() {
    server.shutdownNow();
  }
}
