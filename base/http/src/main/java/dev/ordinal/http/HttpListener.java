package dev.ordinal.http;

import com.google.common.util.concurrent.Uninterruptibles;
import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.common.ListenFailure;
import dev.ordinal.common.TimerEventLoop;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpObjectAggregator;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpServerCodec;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.util.concurrent.DefaultThreadFactory;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Listens for HTTP, and HTTPS if the process has a certificate. Each connection has its own
 * handler, which gets one request at a time.
 */
public final class HttpListener implements AutoCloseable {
  private static final DateTimeFormatter HTTP_DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.US);

  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final EventLoopGroup loops =
      new TimerEventLoop.Group(1, new DefaultThreadFactory("http"));
  private final ExecutorService workers = Executors.newVirtualThreadPerTaskExecutor();
  private final Channel channel;

  /** The open connections. After they were closed, a new one is closed at once. */
  private final ChannelGroup connections =
      new DefaultChannelGroup(GlobalEventExecutor.INSTANCE, true);

  private HttpListener(
      InetSocketAddress address,
      Consumer<Channel> tls,
      Function<Executor, Supplier<ChannelHandler>> handlers,
      HttpLimits bounds) {
    Supplier<ChannelHandler> handler = handlers.apply(workers);
    ConnectionLimits limits = new ConnectionLimits(bounds);
    ChannelFuture bound =
        new ServerBootstrap()
            .group(loops)
            .channel(NioServerSocketChannel.class)
            .childOption(ChannelOption.TCP_NODELAY, true)
            // Without it, nobody would notice a dead client that follows events in a quiet cluster.
            .childOption(ChannelOption.SO_KEEPALIVE, true)
            // Reads each connection once in turn, however much it sends.
            .childOption(
                ChannelOption.RECVBUF_ALLOCATOR,
                new AdaptiveRecvByteBufAllocator().maxMessagesPerRead(1))
            .childHandler(
                new ChannelInitializer<SocketChannel>() {
                  @Override
                  protected void initChannel(SocketChannel connection) {
                    boolean _ = connections.add(connection);
                    tls.accept(connection);
                    connection
                        .pipeline()
                        .addLast(
                            new HttpServerCodec(),
                            new HttpConnection(connection, limits),
                            new HttpObjectAggregator(bounds.bodyBytes(), true),
                            handler.get());
                  }
                })
            .bind(address)
            .awaitUninterruptibly();
    if (!bound.isSuccess()) {
      var _ = loops.shutdownGracefully();
      throw new ListenFailure(
          "cannot listen at %s:%d: %s"
              .formatted(address.getHostString(), address.getPort(), bound.cause().getMessage()),
          bound.cause());
    }
    this.channel = bound.channel();
  }

  /**
   * Listens on {@code address}; port 0: any free one.
   *
   * @param handlers gets the executor for slow work, and returns what creates the handler of a
   *     connection
   * @throws ListenFailure if another program uses the port
   */
  public static HttpListener start(
      InetSocketAddress address, Function<Executor, Supplier<ChannelHandler>> handlers) {
    return start(
        address, new HttpTls(Encryption.ofProcess())::guard, HttpLimits.ofProcess(), handlers);
  }

  /**
   * The same with other TLS and limits than those of the process.
   *
   * @param tls gets each new connection while its pipeline is empty
   */
  public static HttpListener start(
      InetSocketAddress address,
      Consumer<Channel> tls,
      HttpLimits limits,
      Function<Executor, Supplier<ChannelHandler>> handlers) {
    return new HttpListener(address, tls, handlers, limits);
  }

  /** The same without TLS. */
  public static HttpListener startPlaintext(
      InetSocketAddress address,
      HttpLimits limits,
      Function<Executor, Supplier<ChannelHandler>> handlers) {
    return start(address, _ -> {}, limits, handlers);
  }

  /**
   * Answers the current request. The next one is read after that.
   *
   * @param undelivered is called if the client did not get the answer
   */
  public static void send(
      ChannelHandlerContext context,
      FullHttpResponse response,
      boolean keepAlive,
      Runnable undelivered) {
    write(context, response, keepAlive)
        .addListener(sent -> {
          if (!sent.isSuccess()) {
            undelivered.run();
          }
        });
  }

  /** The same, for an answer that nobody misses if it is lost. */
  public static void send(
      ChannelHandlerContext context, FullHttpResponse response, boolean keepAlive) {
    var _ = write(context, response, keepAlive);
  }

  private static ChannelFuture write(
      ChannelHandlerContext context, FullHttpResponse response, boolean keepAlive) {
    HttpUtil.setContentLength(response, response.content().readableBytes());
    HttpUtil.setKeepAlive(response, keepAlive);
    return context.writeAndFlush(response);
  }

  /** An answer with a line of text. */
  public static FullHttpResponse text(HttpResponseStatus status, @Nullable String text) {
    return answer(status, "text/plain; charset=utf-8", ErrorText.of(text) + "\n");
  }

  /** An answer with metrics in the text format of Prometheus. */
  public static FullHttpResponse metrics(String text) {
    return answer(HttpResponseStatus.OK, "text/plain; version=0.0.4; charset=utf-8", text);
  }

  public static FullHttpResponse answer(
      HttpResponseStatus status, String contentType, String body) {
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1,
            status,
            Unpooled.wrappedBuffer(body.getBytes(StandardCharsets.UTF_8)));
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, contentType);
    // SDKs correct the time in their signatures by it.
    response
        .headers()
        .set(HttpHeaderNames.DATE, HTTP_DATE.format(ZonedDateTime.now(ZoneOffset.UTC)));
    return response;
  }

  /** Ends the limits for HTTP on a connection that has changed to another protocol. */
  public static void release(ChannelPipeline connection) {
    var _ = connection.remove(HttpConnection.class);
  }

  public int port() {
    return ((InetSocketAddress) channel.localAddress()).getPort();
  }

  /** Accepts no new requests, answers the current ones, and closes all connections. */
  @Override
  public void close() {
    if (loops.isShuttingDown()) {
      return;
    }
    boolean _ = channel.close().awaitUninterruptibly(PATIENCE.toMillis());
    workers.shutdown();
    boolean _ = Uninterruptibles.awaitTerminationUninterruptibly(workers, PATIENCE);
    // A loop without a quiet period may end before it has closed its channels.
    boolean _ = connections.close().awaitUninterruptibly(PATIENCE.toMillis());
    boolean _ =
        loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly(PATIENCE.toMillis());
  }
}
