package dev.ordinal.manager.http;

import dev.ordinal.http.HttpListener;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.metrics.ManagerMetrics;
import dev.ordinal.manager.model.EcsException;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Base64;

/** Answers {@code GET /metrics}. The names of clusters and services need the right to read them. */
record MetricsHandler(ManagerMetrics metrics, Authorizer authorizer) {
  /** Prometheus cannot sign a scrape, so a key is also accepted as in RFC 7617. */
  private static final String BASIC = "Basic ";

  FullHttpResponse answer(SignedRequest request) {
    String authorization = request.header("authorization");
    if (authorizer.keys().isOpen()) {
      return HttpListener.metrics(metrics.scrape());
    } else if (authorization.isEmpty()) {
      return HttpListener.metrics(metrics.scrapeWithoutNames());
    }
    try {
      Rights rights =
          authorization.regionMatches(true, 0, BASIC, 0, BASIC.length())
              ? rightsOf(authorization.substring(BASIC.length()).strip())
              : authorizer.admit(request).rights();
      rights.requireAll(false);
    } catch (EcsException refusal) {
      return HttpListener.text(
          refusal.isOfTheService()
              ? HttpResponseStatus.SERVICE_UNAVAILABLE
              : HttpResponseStatus.FORBIDDEN,
          refusal.getMessage());
    }
    return HttpListener.metrics(metrics.scrape());
  }

  private Rights rightsOf(String credentials) {
    String[] key;
    try {
      key =
          new String(Base64.getDecoder().decode(credentials), StandardCharsets.UTF_8).split(":", 2);
    } catch (IllegalArgumentException malformed) {
      throw unknownKey();
    }
    String secret = authorizer.keys().secrets().get(key[0]);
    if (secret == null
        || key.length < 2
        || !MessageDigest.isEqual(
            key[1].getBytes(StandardCharsets.UTF_8), secret.getBytes(StandardCharsets.UTF_8))) {
      throw unknownKey();
    }
    return authorizer.permits().current(key[0]);
  }

  private static EcsException unknownKey() {
    return new EcsException(
        EcsException.Kind.UNRECOGNIZED_CLIENT,
        "The user and the password must be the ID and the secret of an access key.");
  }
}
