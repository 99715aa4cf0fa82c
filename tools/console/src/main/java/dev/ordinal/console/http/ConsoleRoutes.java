package dev.ordinal.console.http;

import dev.ordinal.console.access.Denied;
import dev.ordinal.console.access.Logins;
import dev.ordinal.console.access.Viewer;
import dev.ordinal.console.page.ExtraPages;
import dev.ordinal.console.page.Feed;
import dev.ordinal.console.page.PageRequest;
import dev.ordinal.console.page.PageTable;
import dev.ordinal.console.source.Sources;
import dev.ordinal.http.HttpListener;
import dev.ordinal.http.OriginCheck;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.FullHttpRequest;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/** Answers the requests of browsers: files, views, streams and actions. */
public final class ConsoleRoutes {
  private static final String API = "/api/";

  /** The most views that are computed at a time, which bounds their memory. */
  private static final int VIEWS_MAX = 32;

  private final OriginCheck origins;
  private final Logins logins;
  private final Sources sources;
  private final PageTable pages;
  private final WebFiles files;
  private final EventStreams streams = new EventStreams();
  private final Semaphore views = new Semaphore(VIEWS_MAX);

  /** A request, copied off the network's buffers. */
  private record Call(
      Channel connection, HttpMethod method, String uri, HttpHeaders headers, String body) {}

  /**
   * Whether the viewer is let in.
   *
   * @param pulse null if the viewer must log in; then {@code message} says why
   */
  private record Entry(Logins.Mode mode, @Nullable Object pulse, @Nullable String message) {}

  public ConsoleRoutes(OriginCheck origins, Logins logins, Sources sources, ExtraPages extra) {
    this.origins = origins;
    this.logins = logins;
    this.sources = sources;
    this.pages = new PageTable(sources);
    this.files = new WebFiles(extra.head());
    extra.addTo(pages, sources);
  }

  /** The handler of one connection. It answers on {@code workers}. */
  public ChannelHandler handler(Executor workers) {
    return new SimpleChannelInboundHandler<FullHttpRequest>() {
      @Override
      protected void channelRead0(ChannelHandlerContext context, FullHttpRequest request) {
        String body = request.content().toString(StandardCharsets.UTF_8);
        Call call =
            new Call(context.channel(), request.method(), request.uri(), request.headers(), body);
        boolean keepAlive = HttpUtil.isKeepAlive(request);
        workers.execute(() ->
            answer(call).ifPresent(response -> HttpListener.send(context, response, keepAlive)));
      }

      @Override
      public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
        var _ = context.close();
      }
    };
  }

  /** Empty if a stream has taken over the connection. */
  private Optional<FullHttpResponse> answer(Call call) {
    try {
      checkHost(call.headers());
      String path = new QueryStringDecoder(call.uri()).rawPath();
      if (call.method().equals(HttpMethod.POST) && path.startsWith(API)) {
        checkChange(call.headers());
        return Optional.of(change(path.substring(API.length()), call));
      } else if (!call.method().equals(HttpMethod.GET)) {
        throw new Denied(
            Denied.Reason.INVALID, "The console takes no %s here.".formatted(call.method()));
      } else if (path.startsWith(API)) {
        checkRead(call.headers());
        return read(path.substring(API.length()), call);
      }
      WebFiles.WebFile file =
          files
              .find(path)
              .orElseThrow(
                  () -> new Denied(Denied.Reason.NOT_FOUND, "The console has no file " + path));
      return Optional.of(Replies.file(file, files.isLasting(path), files.importMapSource()));
    } catch (RuntimeException failure) {
      return Optional.of(Replies.failure(failure));
    }
  }

  private void checkHost(HttpHeaders headers) {
    if (!origins.acceptsHost(headers)) {
      throw new Denied(
          Denied.Reason.FORBIDDEN,
          "The console does not answer to the host %s. Its option --host adds a name."
              .formatted(headers.getAll(HttpHeaderNames.HOST)));
    }
  }

  private static void checkRead(HttpHeaders headers) {
    if (OriginCheck.isCrossOrigin(headers)) {
      throw new Denied(
          Denied.Reason.FORBIDDEN, "The console takes requests only from its own pages.");
    }
  }

  /** No form of another site can send JSON. */
  private static void checkChange(HttpHeaders headers) {
    checkRead(headers);
    if (!OriginCheck.isFromPage(headers)
        || !"application/json".equals(headers.get(HttpHeaderNames.CONTENT_TYPE))) {
      throw new Denied(
          Denied.Reason.FORBIDDEN,
          "A change needs the console's Origin and the Content-Type application/json.");
    }
  }

  private Optional<FullHttpResponse> read(String name, Call call) {
    Logins.Proof proof = Proofs.of(call.connection(), call.headers());
    Map<String, String> parameters = query(call.uri());
    Supplier<PageRequest> request = () -> request(proof, parameters);
    if (name.equals("entry")) {
      return Optional.of(Replies.view(entry(proof)));
    }
    Optional<Feed> feed = pages.feed(name, request);
    feed.ifPresent(events -> streams.open(call.connection(), events));
    return feed.isPresent() ? Optional.empty() : Optional.of(view(name, request.get()));
  }

  private FullHttpResponse view(String name, PageRequest request) {
    if (!views.tryAcquire()) {
      throw new Denied(Denied.Reason.UNAVAILABLE, "The console is busy with other requests.");
    }
    try {
      return Replies.view(pages.answer(name, request));
    } finally {
      views.release();
    }
  }

  private Entry entry(Logins.Proof proof) {
    try {
      Object pulse = pages.answer("pulse", request(proof, Map.of()));
      return new Entry(logins.mode(), pulse, null);
    } catch (Denied denied) {
      boolean hasTried =
          logins.mode() == Logins.Mode.LINK
              || proof.session().isPresent()
              || proof.certified().isPresent();
      return new Entry(logins.mode(), null, hasTried ? denied.getMessage() : null);
    }
  }

  private FullHttpResponse change(String name, Call call) {
    Logins.Proof proof = Proofs.of(call.connection(), call.headers());
    Map<String, String> fields = fields(call.body());

    switch (name) {
      case "login" -> {
        String session = logins.logIn(fields.getOrDefault("token", "").strip());
        logins.logOut(proof);
        return Replies.view(Map.of("session", session));
      }
      case "logout" -> logins.logOut(proof);
      default -> pages.action(name).accept(request(proof, fields));
    }
    return Replies.view(Map.of());
  }

  private PageRequest request(Logins.Proof proof, Map<String, String> parameters) {
    Viewer viewer = logins.viewer(proof);
    sources.wanted();
    return new PageRequest(viewer, parameters);
  }

  private static Map<String, String> query(String uri) {
    try {
      Map<String, String> parameters = new HashMap<>();
      new QueryStringDecoder(uri)
          .parameters()
          .forEach((name, values) -> parameters.put(name, values.getFirst()));
      return parameters;
    } catch (IllegalArgumentException e) {
      throw new Denied(Denied.Reason.INVALID, "The query is malformed: " + e.getMessage());
    }
  }

  /** The parser's message is left out, as it may quote a token. */
  private static Map<String, String> fields(String body) {
    try {
      Map<String, String> fields = new HashMap<>();
      JsonMapper.shared()
          .readTree(body)
          .properties()
          .forEach(field -> fields.put(field.getKey(), field.getValue().asString()));
      return fields;
    } catch (JacksonException e) {
      throw new Denied(
          Denied.Reason.INVALID, "The body must be a JSON object of strings and numbers.");
    }
  }
}
