package dev.ordinal.server.metrics;

import dev.ordinal.client.tls.Encryption;
import dev.ordinal.client.tls.HttpTls;
import dev.ordinal.server.net.HostPort;
import dev.ordinal.server.net.ListenFailure;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpServerKeepAliveHandler;
import io.netty.handler.flow.FlowControlHandler;
import io.netty.handler.timeout.ReadTimeoutHandler;
import io.netty.handler.timeout.WriteTimeoutHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.net.InetSocketAddress;
import java.util.LinkedHashSet;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /metrics}, {@code /health} and {@code /ready} over HTTP, read-only. Only {@code
 * /metrics} can require TLS: supervisors probe without certificates, and probes reveal no secret.
 *
 * <p>Probes are answered on the event loop, so scrapes do not delay them. At the connection limit
 * the oldest connection is closed, so a probe always gets one. A scrape is 20 kB; the first hundred
 * let an idle process grow from 160 to 180 MiB.
 */
public final class MetricsEndpoint implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MetricsEndpoint.class);
  private static final int CONNECTIONS_MAX = 64;
  private static final int REQUEST_BYTES_MAX = 8 << 10;

  /** Longer than the interval of scrapers that keep their connection open. */
  private static final int SILENCE_SECONDS_MAX = 75;

  private static final int WRITE_SECONDS_MAX = 10;

  private final ServerMetrics metrics;
  private final EventLoopGroup loop =
      new MultiThreadIoEventLoopGroup(
          1, new DefaultThreadFactory("probes", true), NioIoHandler.newFactory());
  private final ExecutorService scrapes =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("scrapes").daemon().factory());
  private final HostPort address;
  private final HttpTls encryption;
  private final boolean tlsRequired;

  /** The oldest first. Used by the loop's thread. */
  private final Set<Channel> connections = new LinkedHashSet<>();

  /** Throws {@link ListenFailure} if {@code wanted} cannot be listened on. */
  public MetricsEndpoint(HostPort wanted, Encryption encryption, ServerMetrics metrics) {
    this.metrics = metrics;
    this.encryption = new HttpTls(new Encryption(encryption.credentials(), false));
    this.tlsRequired = encryption.required();
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loop)
            .channel(NioServerSocketChannel.class)
            .childHandler(new Connected())
            .bind(wanted.socketAddress())
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      close();
      throw new ListenFailure(
          "cannot listen on %s for metrics: %s; choose another port, or stop what uses it"
              .formatted(wanted, bound.cause().getMessage()),
          bound.cause());
    }
    this.address = wanted.withPort(((InetSocketAddress) bound.channel().localAddress()).getPort());
    LOG.info("listening on {} for metrics", address);
  }

  /** The bound address, with the actual port. */
  public HostPort address() {
    return address;
  }

  private final class Connected extends ChannelInitializer<SocketChannel> {
    @Override
    protected void initChannel(SocketChannel connection) {
      connections.add(connection);
      connection.closeFuture().addListener(_ -> connections.remove(connection));
      if (connections.size() > CONNECTIONS_MAX) {
        var _ = connections.iterator().next().close();
      }
      encryption.guard(connection);
      connection
          .pipeline()
          .addLast(
              new ReadTimeoutHandler(SILENCE_SECONDS_MAX),
              new WriteTimeoutHandler(WRITE_SECONDS_MAX),
              new HttpServerCodec(),
              new HttpServerKeepAliveHandler(),
              new HttpObjectAggregator(REQUEST_BYTES_MAX),
              new FlowControlHandler(),
              new MetricsHandler(metrics, scrapes, tlsRequired));
    }
  }

  @Override
  public void close() {
    loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(1, TimeUnit.SECONDS);
    scrapes.shutdownNow();
  }
}
