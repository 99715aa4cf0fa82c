package dev.ordinal.node.enrol;

import dev.ordinal.client.StoreException;
import dev.ordinal.client.internal.tls.Encryption;
import dev.ordinal.client.internal.tls.HttpTls;
import dev.ordinal.client.internal.tls.TlsCredentials;
import dev.ordinal.client.tls.TlsSettings;
import dev.ordinal.http.HttpLimits;
import dev.ordinal.http.HttpListener;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.node.folder.Port;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.json.JsonMapper;

/** Serves one connection to the join port. */
final class JoinHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
  private static final Logger LOG = LoggerFactory.getLogger(JoinHandler.class);
  private static final HttpLimits LIMITS = HttpLimits.of(32_768, 8 << 20);
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(
              DeserializationFeature.FAIL_ON_NULL_CREATOR_PROPERTIES,
              DeserializationFeature.FAIL_ON_MISSING_CREATOR_PROPERTIES)
          .build();

  private final JoinService service;
  private final Executor workers;

  private JoinHandler(JoinService service, Executor workers) {
    this.service = service;
    this.workers = workers;
  }

  static HttpListener listen(
      ServerAccess server, Supplier<String> metrics, Consumer<String> onReplaced) {
    TlsCredentials credentials = new TlsCredentials(TlsSettings.of(server.folder().certificate()));
    JoinService service = new JoinService(server, metrics, onReplaced);
    return HttpListener.start(
        server.settings().socket(Port.JOIN),
        new HttpTls(new Encryption(credentials, false))::guard,
        LIMITS,
        workers -> () -> new JoinHandler(service, workers));
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
    String path = request.uri();
    String body = request.content().toString(StandardCharsets.UTF_8);
    boolean keepAlive = HttpUtil.isKeepAlive(request);
    if (context.pipeline().get(SslHandler.class) == null && !path.equals(Messages.AUTHORITY)) {
      HttpListener.send(
          context,
          HttpListener.text(HttpResponseStatus.BAD_REQUEST, "this path takes only https"),
          false);
    } else {
      workers.execute(() -> HttpListener.send(context, answer(path, body), keepAlive));
    }
  }

  private FullHttpResponse answer(String path, String body) {
    try {
      return switch (path) {
        case Messages.AUTHORITY ->
            HttpListener.answer(
                HttpResponseStatus.OK, "application/x-pem-file", service.authority());
        case Messages.JOIN -> json(service.join(parse(body, Messages.Join.class)));
        case Messages.SERVERS -> json(service.servers(parse(body, Messages.Caller.class)));
        case Messages.CREDENTIALS -> json(service.credentials(parse(body, Messages.Holder.class)));
        case Messages.CONFIRM -> json(service.confirm(parse(body, Messages.Confirm.class)));
        case Messages.OFFER -> json(service.offer(parse(body, Messages.Offer.class)));
        case Messages.SUCCESSOR -> json(service.successor(parse(body, Messages.Successor.class)));
        case Messages.METRICS -> HttpListener.metrics(service.metrics());
        case Messages.HISTORY -> json(service.history());
        case Messages.LOG_END -> json(service.logEnd());
        case Messages.ANNOUNCE -> json(service.announce(parse(body, Messages.Announce.class)));
        case Messages.REMOVE -> json(service.remove(parse(body, Messages.Remove.class)));
        default ->
            HttpListener.text(HttpResponseStatus.NOT_FOUND, "this port serves 'ordinal node join'");
      };
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return HttpListener.text(HttpResponseStatus.SERVICE_UNAVAILABLE, "this server stops");
    } catch (RuntimeException e) {
      return HttpListener.text(status(e), e.getMessage());
    }
  }

  private static HttpResponseStatus status(RuntimeException failure) {
    return switch (failure) {
      case EcsException refusal when !refusal.isOfTheService() -> HttpResponseStatus.FORBIDDEN;
      case EcsException _, StoreException _ -> HttpResponseStatus.SERVICE_UNAVAILABLE;
      case IllegalArgumentException _, JacksonException _ -> HttpResponseStatus.BAD_REQUEST;
      default -> {
        LOG.atError().setCause(failure).log("a request at the join port failed");
        yield HttpResponseStatus.INTERNAL_SERVER_ERROR;
      }
    };
  }

  private static <T> T parse(String body, Class<T> type) {
    return Optional.ofNullable(JSON.readValue(body, type))
        .orElseThrow(() -> new IllegalArgumentException("the body must be a JSON object"));
  }

  private static FullHttpResponse json(Object answer) {
    return HttpListener.answer(
        HttpResponseStatus.OK, "application/json", JSON.writeValueAsString(answer));
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.atDebug().setCause(cause).log("a connection to the join port failed");
    var _ = context.close();
  }
}
