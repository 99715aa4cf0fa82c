package dev.ordinal.http;

import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpObjectDecoder;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.util.Optional;

/**
 * Why a request is refused before it is processed.
 *
 * @param text the message for the client
 */
record RequestFault(HttpResponseStatus status, String text) {
  /**
   * Checks a request that is still arriving.
   *
   * @param part the part that arrived last
   * @param bytesBefore the length of the body before it
   */
  static Optional<RequestFault> of(HttpObject part, long bytesBefore, int bodyBytesMax) {
    if (part.decoderResult().isFailure()) {
      return Optional.of(of(part.decoderResult().cause()));
    }
    return bodyBytes(part, bytesBefore) <= bodyBytesMax
        ? Optional.empty()
        : Optional.of(
            new RequestFault(
                HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
                "The body of a request has at most %d bytes.".formatted(bodyBytesMax)));
  }

  /** The length of the body, as far as it is known. */
  private static long bodyBytes(HttpObject part, long bytesBefore) {
    return switch (part) {
      case HttpRequest head -> HttpUtil.getContentLength(head, 0L);
      case HttpContent content -> bytesBefore + content.content().readableBytes();
      default -> bytesBefore;
    };
  }

  private static RequestFault of(Throwable cause) {
    return switch (cause) {
      case TooLongHttpHeaderException _ ->
          new RequestFault(
              HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
              "The headers of a request have at most %d bytes together."
                  .formatted(HttpObjectDecoder.DEFAULT_MAX_HEADER_SIZE));
      case TooLongHttpLineException _ ->
          new RequestFault(
              HttpResponseStatus.REQUEST_URI_TOO_LONG,
              "The first line of a request has at most %d bytes."
                  .formatted(HttpObjectDecoder.DEFAULT_MAX_INITIAL_LINE_LENGTH));
      default ->
          new RequestFault(
              HttpResponseStatus.BAD_REQUEST,
              "This is not an HTTP/1.1 request: " + cause.getMessage());
    };
  }
}
