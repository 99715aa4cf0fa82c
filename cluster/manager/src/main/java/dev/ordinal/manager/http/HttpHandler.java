package dev.ordinal.manager.http;

import static dev.ordinal.http.HttpListener.send;
import static dev.ordinal.http.HttpListener.text;

import dev.ordinal.http.OriginCheck;
import dev.ordinal.manager.model.EcsException;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Passes each request to its handler. Anything slow runs on another thread. */
final class HttpHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
  private static final Logger LOG = LoggerFactory.getLogger(HttpHandler.class);
  private static final String ADVICE =
      "This is a cluster manager: use the AWS CLI with --endpoint-url, an agent, /events or"
          + " /webhooks.";
  private static final String NO_WEB_PAGES =
      "A web page cannot call a manager without access keys. Send the request without the header"
          + " Origin.";

  private final Routes routes;
  private final Executor workers;

  /** The handlers, which all connections share. */
  record Routes(
      ApiHandler api,
      AwsHandler aws,
      RoleHandler roles,
      AgentHandler agents,
      EventHandler events,
      ChannelGate channels,
      MetricsHandler metrics) {}

  HttpHandler(Routes routes, Executor workers) {
    this.routes = routes;
    this.workers = workers;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest message) {
    if (context.pipeline().get(SslHandler.class) != null) {
      message.headers().set(ApiHandler.SCHEME, "https");
    }
    SignedRequest request = request(message);
    boolean keepAlive = HttpUtil.isKeepAlive(message);
    if (OriginCheck.isFromPage(message.headers())
        && routes.api().isMeant(request)
        && routes.api().isOpen()) {
      send(context, text(HttpResponseStatus.FORBIDDEN, NO_WEB_PAGES), false);
    } else if (routes.roles().isMeant(request)) {
      workers.execute(() -> send(context, routes.roles().answer(request), keepAlive));
    } else if (routes.api().isMeant(request) && !routes.aws().isMeant(request)) {
      workers.execute(() -> {
        ApiHandler.Answer answer = routes.api().answer(request);
        send(context, answer.response(), keepAlive, answer.undelivered());
      });
    } else if (routes.agents().isMeant(request)) {
      FullHttpRequest kept = message.replace(Unpooled.EMPTY_BUFFER);
      workers.execute(() -> routes.agents().open(context, kept, request));
    } else if (routes.events().isMeant(request)) {
      workers.execute(() -> follow(context, request));
    } else if (routes.channels().isMeant(request)) {
      FullHttpRequest kept = message.replace(Unpooled.EMPTY_BUFFER);
      workers.execute(() -> routes.channels().open(context, kept, request));
    } else if (request.uri().equals("/metrics")) {
      workers.execute(() -> send(context, routes.metrics().answer(request), keepAlive));
    } else if (routes.aws().isMeant(request)) {
      workers.execute(() -> send(context, routes.aws().answer(request), keepAlive));
    } else {
      send(context, text(HttpResponseStatus.NOT_FOUND, ADVICE), keepAlive);
    }
  }

  private void follow(ChannelHandlerContext context, SignedRequest request) {
    try {
      routes.events().open(context, request);
    } catch (EcsException refusal) {
      send(context, text(HttpResponseStatus.BAD_REQUEST, refusal.getMessage()), false);
    } catch (RuntimeException malformed) {
      LOG.atDebug().setCause(malformed).log("a request is not valid");
      String why = "The request is not valid: " + malformed.getMessage();
      send(context, text(HttpResponseStatus.BAD_REQUEST, why), false);
    }
  }

  /** The client has disconnected, does not speak HTTP, or connected during the shutdown. */
  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.atDebug().setCause(cause).log("a connection ends");
    var _ = context.close();
  }

  private static SignedRequest request(FullHttpRequest message) {
    Map<String, List<String>> headers = new TreeMap<>();
    message
        .headers()
        .forEach(header ->
            headers
                .computeIfAbsent(header.getKey().toLowerCase(Locale.ROOT), _ -> new ArrayList<>())
                .add(header.getValue()));
    return new SignedRequest(
        message.method().name(),
        message.uri(),
        headers,
        message.content().toString(StandardCharsets.UTF_8));
  }
}
