package dev.ordinal.server.metrics;

import static dev.ordinal.http.HttpListener.send;
import static dev.ordinal.http.HttpListener.text;

import dev.ordinal.http.HttpListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.QueryStringDecoder;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the requests of one connection, one after the other. */
final class MetricsHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
  private static final Logger LOG = LoggerFactory.getLogger(MetricsHandler.class);

  private final ServerMetrics metrics;
  private final Executor scrapes;
  private final boolean tlsRequired;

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
    boolean keepAlive = HttpUtil.isKeepAlive(request);
    String path = new QueryStringDecoder(request.uri()).path();
    if (!head && !request.method().equals(HttpMethod.GET)) {
      send(connection, text(HttpResponseStatus.METHOD_NOT_ALLOWED, "GET and HEAD only"), keepAlive);
    } else if (!path.equals("/metrics")) {
      send(connection, probe(path), keepAlive);
    } else if (tlsRequired && connection.pipeline().get(SslHandler.class) == null) {
      send(
          connection, text(HttpResponseStatus.BAD_REQUEST, "/metrics takes only https"), keepAlive);
    } else {
      scrapes.execute(() -> scrape(connection, keepAlive));
    }
  }

  private FullHttpResponse probe(String path) {
    return switch (path) {
      case "/health" -> text(HttpResponseStatus.OK, "alive");
      case "/ready" -> ready(metrics.readiness());
      default -> text(HttpResponseStatus.NOT_FOUND, "not found; try /metrics, /health or /ready");
    };
  }

  private void scrape(ChannelHandlerContext connection, boolean keepAlive) {
    if (!connection.channel().isActive()) {
      return;
    }
    try {
      send(connection, figures(), keepAlive);
    } catch (RuntimeException e) {
      LOG.atWarn().setCause(e).log("cannot serve a metrics scrape");
      var _ = connection.close();
    }
  }

  private FullHttpResponse figures() {
    String text = metrics.scrape();
    return text == null
        ? text(HttpResponseStatus.SERVICE_UNAVAILABLE, "stopping")
        : HttpListener.metrics(text);
  }

  private static FullHttpResponse ready(Readiness is) {
    return text(
        is.ready() ? HttpResponseStatus.OK : HttpResponseStatus.SERVICE_UNAVAILABLE, is.why());
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext connection, Throwable failure) {
    LOG.atDebug().setCause(failure).log("closing a metrics connection");
    var _ = connection.close();
  }
}
