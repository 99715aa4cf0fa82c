package dev.ordinal.backup.metrics;

import dev.ordinal.http.HttpListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import java.net.URI;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/** Answers the requests of one connection to the metrics port. */
final class ScrapeHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
  private final Supplier<String> scrape;
  private final Executor workers;

  ScrapeHandler(Supplier<String> scrape, Executor workers) {
    this.scrape = scrape;
    this.workers = workers;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
    boolean keepAlive = HttpUtil.isKeepAlive(request);
    String path;
    try {
      path = URI.create(request.uri()).getPath();
    } catch (IllegalArgumentException malformed) {
      HttpListener.send(
          context,
          HttpListener.text(HttpResponseStatus.BAD_REQUEST, malformed.getMessage()),
          false);
      return;
    }
    if (path != null && path.startsWith("/metrics")) {
      workers.execute(() -> HttpListener.send(context, scraped(), keepAlive));
    } else {
      String why = "not found; try /metrics";
      HttpListener.send(context, HttpListener.text(HttpResponseStatus.NOT_FOUND, why), keepAlive);
    }
  }

  private FullHttpResponse scraped() {
    try {
      return HttpListener.metrics(scrape.get());
    } catch (RuntimeException failure) {
      return HttpListener.text(
          HttpResponseStatus.INTERNAL_SERVER_ERROR, "the scrape failed: " + failure);
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    var _ = context.close();
  }
}
