package dev.ordinal.agent.metadata;

import dev.ordinal.agent.metadata.MetadataEndpoint.Caller;
import dev.ordinal.http.HttpListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;

/** Answers the requests of one connection to the metadata endpoint. */
final class MetadataHandler extends SimpleChannelInboundHandler<FullHttpRequest> {
  static final String PREFIX = "/v4/";

  private static final Logger LOG = LoggerFactory.getLogger(MetadataHandler.class);
  private static final Pattern PATH = Pattern.compile(PREFIX + "(\\w++)([\\w/]*?)/?(?:\\?.*)?");
  private static final String ADVICE =
      "Ask for $ECS_CONTAINER_METADATA_URI_V4 of a running task, or add /task, /taskWithTags,"
          + " /stats or /task/stats to it.";

  private final Map<String, Caller> callers;
  private final Executor workers;

  /**
   * @param callers by token
   */
  MetadataHandler(Map<String, Caller> callers, Executor workers) {
    this.callers = callers;
    this.workers = workers;
  }

  @Override
  protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
    boolean keepAlive = HttpUtil.isKeepAlive(request);
    HttpMethod method = request.method();
    String uri = request.uri();
    workers.execute(() -> HttpListener.send(context, answer(method, uri), keepAlive));
  }

  private FullHttpResponse answer(HttpMethod method, String uri) {
    if (!method.equals(HttpMethod.GET)) {
      return HttpListener.text(HttpResponseStatus.METHOD_NOT_ALLOWED, "Metadata is read with GET.");
    }
    Matcher path = PATH.matcher(uri);
    Caller caller = path.matches() ? callers.get(path.group(1)) : null;
    Optional<Callable<JsonNode>> query =
        caller == null ? Optional.empty() : query(caller, path.group(2));
    if (caller == null || query.isEmpty()) {
      return HttpListener.text(HttpResponseStatus.NOT_FOUND, ADVICE);
    }
    return caller
        .task()
        .ask(query.get())
        .map(json -> HttpListener.answer(HttpResponseStatus.OK, "application/json", json + "\n"))
        .orElseGet(() ->
            HttpListener.text(
                HttpResponseStatus.SERVICE_UNAVAILABLE,
                "The task has too many open requests, or its runtime is slow. Try again."));
  }

  private static Optional<Callable<JsonNode>> query(Caller caller, String path) {
    TaskMetadata task = caller.task();
    return switch (path) {
      case "" -> Optional.of(() -> task.container(caller.container()));
      case "/task" -> Optional.of(task::task);
      case "/taskWithTags" -> Optional.of(task::taskWithTags);
      case "/stats" -> Optional.of(() -> task.stats(caller.container()));
      case "/task/stats" -> Optional.of(task::taskStats);
      default -> Optional.empty();
    };
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    LOG.atDebug().setCause(cause).log("a connection to the metadata endpoint ends");
    var _ = context.close();
  }
}
