package dev.ordinal.manager.http;

import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.WebhookCalls;
import dev.ordinal.manager.model.EcsException;
import io.netty.handler.codec.http.QueryStringDecoder;

/** Handles the requests to {@code /webhooks} and {@code /webhooks/NAME}. */
record WebhookHandler(WebhookCalls calls) {
  static final String ALL = "/webhooks";
  private static final String ONE = ALL + "/";

  /** Whether {@code request} is about webhooks. */
  boolean isMeant(SignedRequest request) {
    String path = path(request);
    return path.equals(ALL) || path.startsWith(ONE);
  }

  private static String path(SignedRequest request) {
    return new QueryStringDecoder(request.uri()).path();
  }

  /**
   * Answers {@code request} with JSON.
   *
   * @throws EcsException the error for the client
   */
  String answer(SignedRequest request, Rights rights) {
    rights.requireAll(!request.method().equals("GET"));
    String path = path(request);
    String name = path.startsWith(ONE) ? path.substring(ONE.length()) : "";
    return switch (request.method()) {
      case "GET" -> name.isEmpty() ? calls.list() : calls.describe(name);
      case "PUT" -> calls.put(name, request.body());
      case "DELETE" -> calls.delete(name);
      default ->
          throw new EcsException(
              EcsException.Kind.UNKNOWN_OPERATION,
              "Webhooks know GET, PUT and DELETE, not %s.",
              request.method());
    };
  }
}
