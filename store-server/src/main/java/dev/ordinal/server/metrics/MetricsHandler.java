package dev.ordinal.server.metrics;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the requests of one connection, one after the other. */
final class MetricsHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
  private static final Logger LOG = LoggerFactory.getLogger(MetricsHandler.class);
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final String PROMETHEUS = "text/plain; version=0.0.4; charset=utf-8";

  private final ServerMetrics metrics;
  private final Executor scrapes;
  private final boolean tlsRequired;

  /** An HTTP response. */
  private record Page(HttpResponseStatus status, String type, String text) {
    static Page of(HttpResponseStatus status, String line) {
      return new Page(status, TEXT, line + "\n");
    }
  }

  /**
   * Creates the handler for one connection.
   *
   * @param scrapes runs the scrapes, which are slow
   * @param tlsRequired whether {@code /metrics} refuses plaintext
   */
  MetricsHandler(ServerMetrics metrics, Executor scrapes, boolean tlsRequired) {
    this.metrics = metrics;
    this.scrapes = scrapes;
    this.tlsRequired = tlsRequired;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext connection, FullHttpRequest request) {
    boolean head = request.method().equals(HttpMethod.HEAD);
    String path = new QueryStringDecoder(request.uri()).path();
    if (!head && !request.method().equals(HttpMethod.GET)) {
      answer(connection, Page.of(HttpResponseStatus.METHOD_NOT_ALLOWED, "GET and HEAD only"), head);
    } else if (!path.equals("/metrics")) {
      answer(connection, probe(path), head);
    } else if (tlsRequired && connection.pipeline().get(SslHandler.class) == null) {
      answer(
          connection, Page.of(HttpResponseStatus.BAD_REQUEST, "/metrics takes only https"), head);
    } else {
      connection.channel().config().setAutoRead(false);
      scrapes.execute(() -> scrape(connection, head));
    }
  }

  private Page probe(String path) {
    return switch (path) {
      case "/health" -> Page.of(HttpResponseStatus.OK, "alive");
      case "/ready" -> ready(metrics.readiness());
      default ->
          Page.of(HttpResponseStatus.NOT_FOUND, "not found; try /metrics, /health or /ready");
    };
  }

  private void scrape(ChannelHandlerContext connection, boolean head) {
    if (!connection.channel().isActive()) {
      return;
    }
    try {
      answer(connection, figures(), head);
    } catch (RuntimeException e) {
      LOG.atWarn().setCause(e).log("cannot serve a metrics scrape");
      var _ = connection.close();
    }
  }

  private Page figures() {
    String text = metrics.scrape();
    return text == null
        ? Page.of(HttpResponseStatus.SERVICE_UNAVAILABLE, "stopping")
        : new Page(HttpResponseStatus.OK, PROMETHEUS, text);
  }

  private static Page ready(Readiness is) {
    return Page.of(
        is.ready() ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE, is.why());
  }

  private static void answer(ChannelHandlerContext connection, Page page, boolean head) {
    ByteBuf body = Unpooled.copiedBuffer(page.text(), StandardCharsets.UTF_8);
    FullHttpResponse response =
        new DefaultFullHttpResponse(
            HttpVersion.HTTP_1_1, page.status(), head ? Unpooled.EMPTY_BUFFER : body);
    response.headers().set(HttpHeaderNames.CONTENT_TYPE, page.type());
    response.headers().set(HttpHeaderNames.CONTENT_LENGTH, body.readableBytes());
    var _ = connection.writeAndFlush(response);
    connection.channel().config().setAutoRead(true);
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext connection, Throwable failure) {
    LOG.atDebug().setCause(failure).log("closing a metrics connection");
    var _ = connection.close();
  }
}
