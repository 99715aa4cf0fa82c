package dev.ordinal.server.net;

import dev.ordinal.client.tls.Encryption;
import dev.ordinal.client.tls.TlsCredentials;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.ssl.ClientAuth;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One open gRPC port. */
public final class Listener implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
  private static final long DRAIN_SECONDS = 2;

  /**
   * Whoever says nothing for so long is asked whether it is still there; gRPC allows no less. A
   * machine that lost its power or its network never says goodbye, and as long as a peer counts as
   * here, its number is taken.
   */
  private static final long SILENCE_SECONDS = 10;

  private static final long ANSWER_SECONDS_MAX = 3;

  /** What one connection may send before anybody takes it. */
  private static final int WINDOW_BYTES = 1 << 20;

  private final Server server;
  private final HostPort address;

  private Listener(Server server, HostPort address) {
    this.server = server;
    this.address = address;
  }

  /** Who calls, and what TLS asks of them. */
  public enum Callers {
    /** With a certificate if they have one: what they may do without is not decided here. */
    CLIENTS(ClientAuth.OPTIONAL),
    /** Other nodes. */
    PEERS(ClientAuth.REQUIRE);

    private final ClientAuth certificate;

    Callers(ClientAuth certificate) {
      this.certificate = certificate;
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  /**
   * What a listener offers and to whom.
   *
   * @param encryption of what callers send and get
   * @param fitting what else the listener is to have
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
    HostPort wanted = offer.address();
    NettyServerBuilder builder =
        NettyServerBuilder.forAddress(wanted.socketAddress())
            .bossEventLoopGroup(loops.group())
            .workerEventLoopGroup(loops.group())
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
    TlsCredentials credentials = offer.encryption().credentials();
    if (credentials != null) {
      builder.protocolNegotiator(
          new Negotiation(credentials, offer.callers().certificate, offer.encryption().required()));
      builder.addTransportFilter(new CallerCertificate.Port(credentials, offer.callers()));
    }
    if (offer.callers() == Callers.PEERS) {
      builder.intercept(new NodesOnly());
    }
    offer.fitting().accept(builder);
    Server server = builder.build();
    try {
      server.start();
    } catch (IOException e) {
      throw new ListenFailure(
          "cannot listen on %s for %s: %s; choose another port, or stop what uses it"
              .formatted(wanted, offer.callers(), rootMessage(e)),
          e);
    }
    Listener listener = new Listener(server, wanted.withPort(server.getPort()));
    listener.announce(offer);
    return listener;
  }

  /** The address with the port that was really taken. */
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

  private static String rootMessage(Throwable e) {
    Throwable root = e;
    while (root.getCause() != null) {
      root = root.getCause();
    }
    return String.valueOf(root.getMessage());
  }

  /** Refuses new calls and gives running ones a moment. */
  public void drain() {
    server.shutdown();
    try {
      var _ = server.awaitTermination(DRAIN_SECONDS, TimeUnit.SECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Ends what still runs. */
  @Override
  public void close() {
    server.shutdownNow();
  }
}
