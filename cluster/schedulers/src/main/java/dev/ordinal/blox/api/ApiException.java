package dev.ordinal.blox.api;

import com.google.errorprone.annotations.FormatMethod;
import io.netty.handler.codec.http.HttpResponseStatus;

/** An error for the client: an HTTP status and a line of text. */
public final class ApiException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final transient HttpResponseStatus status;

  private ApiException(HttpResponseStatus status, String message) {
    super(message);
    this.status = status;
  }

  @FormatMethod
  static ApiException invalid(String message, Object... words) {
    return new ApiException(HttpResponseStatus.BAD_REQUEST, message.formatted(words));
  }

  @FormatMethod
  static ApiException notFound(String message, Object... words) {
    return new ApiException(HttpResponseStatus.NOT_FOUND, message.formatted(words));
  }

  HttpResponseStatus status() {
    return status;
  }
}
