package dev.ordinal.console.http;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.console.access.Denied;
import dev.ordinal.http.ErrorText;
import dev.ordinal.http.HttpListener;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import java.io.IOException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.json.JsonMapper;

/** Makes responses. Each has the headers that keep other sites and foreign content out. */
final class Replies {
  private static final Logger LOG = LoggerFactory.getLogger(Replies.class);
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .changeDefaultVisibility(usual -> usual.withIsGetterVisibility(Visibility.NONE))
          .changeDefaultPropertyInclusion(
              usual -> usual.withValueInclusion(JsonInclude.Include.NON_NULL))
          .build();

  /** Trusted Types without a policy: no script can turn text into markup, even by mistake. */
  private static final String POLICY =
      "default-src 'none'; script-src 'self'%s; style-src 'self'; img-src 'self';"
          + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none';"
          + " require-trusted-types-for 'script'; trusted-types 'none'";

  private Replies() {}

  /** What a page gets instead of its view. */
  record Problem(Denied.Reason reason, String message) {}

  static String json(Object view) {
    return JSON.writeValueAsString(view);
  }

  static FullHttpResponse view(Object view) {
    return guarded(HttpListener.answer(HttpResponseStatus.OK, "application/json", json(view)));
  }

  /** {@code inlineScript} is the source by which the policy allows the page's import map. */
  static FullHttpResponse file(WebFiles.WebFile file, boolean isLasting, String inlineScript) {
    FullHttpResponse response =
        guarded(HttpListener.answer(HttpResponseStatus.OK, file.type(), file.text()));
    response
        .headers()
        .set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY.formatted(" " + inlineScript));
    if (isLasting) {
      response.headers().set(HttpHeaderNames.CACHE_CONTROL, "max-age=31536000, immutable");
    }
    return response;
  }

  static HttpResponse streamHead() {
    HttpResponse head =
        guarded(new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.OK));
    head.headers().set(HttpHeaderNames.CONTENT_TYPE, "text/event-stream");
    HttpUtil.setTransferEncodingChunked(head, true);
    HttpUtil.setKeepAlive(head, false);
    return head;
  }

  static FullHttpResponse failure(Exception failure) {
    Problem problem = problem(failure);
    HttpResponseStatus status =
        switch (problem.reason()) {
          case INVALID, NOT_REACHED -> HttpResponseStatus.BAD_REQUEST;
          case NOT_LOGGED_IN -> HttpResponseStatus.UNAUTHORIZED;
          case FORBIDDEN -> HttpResponseStatus.FORBIDDEN;
          case NOT_FOUND -> HttpResponseStatus.NOT_FOUND;
          case GONE -> HttpResponseStatus.GONE;
          case UNAVAILABLE -> HttpResponseStatus.SERVICE_UNAVAILABLE;
        };
    return guarded(HttpListener.answer(status, "application/json", json(problem)));
  }

  static Problem problem(Exception failure) {
    Denied.Reason reason =
        switch (failure) {
          case Denied denied -> denied.reason();
          case OrdinalException store -> reason(store.kind());
          case IOException _ -> Denied.Reason.UNAVAILABLE;
          default -> null;
        };
    if (reason == null) {
      LOG.error("the console could not answer a request", failure);
      return new Problem(
          Denied.Reason.UNAVAILABLE, "The console has a fault. Its log has the details.");
    }
    return new Problem(reason, ErrorText.of(failure.getMessage()));
  }

  private static Denied.Reason reason(OrdinalException.Kind kind) {
    return switch (kind) {
      case OUT_OF_RANGE -> Denied.Reason.GONE;
      case REFUSED -> Denied.Reason.FORBIDDEN;
      case INVALID -> Denied.Reason.INVALID;
      case UNAVAILABLE, TIMED_OUT, OVERLOADED, DATA_LOSS, LEASE_ENDED, CLOSED, OTHER ->
          Denied.Reason.UNAVAILABLE;
    };
  }

  private static <T extends HttpResponse> T guarded(T response) {
    response
        .headers()
        .set(HttpHeaderNames.CONTENT_SECURITY_POLICY, POLICY.formatted(""))
        .set(HttpHeaderNames.CACHE_CONTROL, "no-store")
        .set("X-Content-Type-Options", "nosniff")
        .set("Referrer-Policy", "same-origin")
        .set("Cross-Origin-Resource-Policy", "same-origin")
        .set("Cross-Origin-Opener-Policy", "same-origin");
    return response;
  }
}
