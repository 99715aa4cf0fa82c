package dev.ordinal.server.etcd.gateway;

import com.google.common.base.Ascii;
import com.google.common.base.CharMatcher;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.util.JsonFormat;
import com.google.rpc.Code;
import dev.ordinal.server.etcd.kv.EtcdError;
import dev.ordinal.server.etcd.kv.EtcdFailure;
import io.grpc.Status;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufOutputStream;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.HttpResponseStatus;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Converts messages to and from the gateway's JSON: bytes are base64, 64-bit numbers are strings,
 * zero values are left out, and unknown fields are ignored.
 */
final class JsonMessages {
  /** Bounds the objects that a body is decoded into. A full transaction has far fewer. */
  private static final int ELEMENTS_MAX = 32_768;

  private static final CharMatcher STRUCTURE = CharMatcher.anyOf("{[,;").precomputed();
  private static final JsonFormat.Printer PRINTER =
      JsonFormat.printer().preservingProtoFieldNames().omittingInsignificantWhitespace();

  private JsonMessages() {}

  /**
   * The encoded requests in {@code body}, which has one JSON object after the other. An empty body
   * is one empty request. Throws {@link EtcdFailure} if it is malformed.
   */
  static List<byte[]> requests(String body, Message prototype) {
    // Also inside strings: base64 has none of these, and the parser accepts odd kinds of quoting.
    if (STRUCTURE.countIn(body) > ELEMENTS_MAX) {
      throw EtcdError.TOO_MANY_OPERATIONS.failure();
    }
    List<byte[]> requests = new ArrayList<>();
    for (String object : body.isBlank() ? List.of("{}") : split(body)) {
      try {
        requests.add(JsonRequestParser.parse(object, prototype).toByteArray());
      } catch (InvalidProtocolBufferException e) {
        throw EtcdFailure.own(
            Code.INVALID_ARGUMENT,
            "the body is not a %s in JSON: %s"
                .formatted(
                    prototype.getDescriptorForType().getName(),
                    Ascii.truncate(String.valueOf(e.getMessage()), 200, "...")));
      }
    }
    return requests;
  }

  /** Cuts after each outermost closing brace. The parser judges the pieces. */
  private static List<String> split(String body) {
    List<String> objects = new ArrayList<>();
    int start = 0;
    int depth = 0;
    for (int i = 0; i < body.length(); i++) {
      char next = body.charAt(i);
      if (next == '"') {
        i = endOfString(body, i);
      } else if (next == '}' && --depth == 0) {
        objects.add(body.substring(start, i + 1));
        start = i + 1;
      } else if (next == '{') {
        depth++;
      }
    }
    if (!body.substring(start).isBlank()) {
      objects.add(body.substring(start));
    }
    return objects;
  }

  private static int endOfString(String body, int quote) {
    int i = quote + 1;
    while (i < body.length() && body.charAt(i) != '"') {
      i += body.charAt(i) == '\\' ? 2 : 1;
    }
    return i;
  }

  /** {@code message} in JSON, between {@code before} and {@code after}. */
  static ByteBuf print(String before, Message message, String after) {
    ByteBuf json = Unpooled.buffer(message.getSerializedSize() / 2 * 3 + 256);
    try (Writer out =
        new OutputStreamWriter(new ByteBufOutputStream(json), StandardCharsets.UTF_8)) {
      out.write(before);
      PRINTER.appendTo(message, out);
      out.write(after);
    } catch (IOException e) {
      throw new UncheckedIOException("memory does not fail", e);
    }
    return json;
  }

  static ByteString print(Message message) {
    try {
      return ByteString.copyFromUtf8(PRINTER.print(message));
    } catch (InvalidProtocolBufferException e) {
      throw new IllegalArgumentException("etcd's messages have no field of an unknown type", e);
    }
  }

  /** The body of a failed call. Some clients read {@code error}, others {@code message}. */
  static String error(Status status) {
    String text = quoted(String.valueOf(status.getDescription()));
    return "{\"error\":%s,\"code\":%d,\"message\":%s}"
        .formatted(text, status.getCode().value(), text);
  }

  /** The last line of a failed stream. */
  static String streamError(Status status) {
    HttpResponseStatus http = httpStatus(status);
    return "{\"error\":{\"grpc_code\":%d,\"http_code\":%d,\"message\":%s,\"http_status\":%s}}\n"
        .formatted(
            status.getCode().value(),
            http.code(),
            quoted(String.valueOf(status.getDescription())),
            quoted(http.reasonPhrase()));
  }

  private static String quoted(String text) {
    StringBuilder json = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char each = text.charAt(i);
      if (each < ' ') {
        json.append("\\u%04x".formatted((int) each));
      } else {
        json.append(each == '"' || each == '\\' ? "\\" : "").append(each);
      }
    }
    return json.append('"').toString();
  }

  static HttpResponseStatus httpStatus(Status status) {
    return switch (status.getCode()) {
      case OK -> HttpResponseStatus.OK;
      case INVALID_ARGUMENT, OUT_OF_RANGE, FAILED_PRECONDITION -> HttpResponseStatus.BAD_REQUEST;
      case UNAUTHENTICATED -> HttpResponseStatus.UNAUTHORIZED;
      case PERMISSION_DENIED -> HttpResponseStatus.FORBIDDEN;
      case NOT_FOUND -> HttpResponseStatus.NOT_FOUND;
      case CANCELLED -> HttpResponseStatus.REQUEST_TIMEOUT;
      case ALREADY_EXISTS, ABORTED -> HttpResponseStatus.CONFLICT;
      case RESOURCE_EXHAUSTED -> HttpResponseStatus.TOO_MANY_REQUESTS;
      case UNIMPLEMENTED -> HttpResponseStatus.NOT_IMPLEMENTED;
      case UNAVAILABLE -> HttpResponseStatus.SERVICE_UNAVAILABLE;
      case DEADLINE_EXCEEDED -> HttpResponseStatus.GATEWAY_TIMEOUT;
      case UNKNOWN, INTERNAL, DATA_LOSS -> HttpResponseStatus.INTERNAL_SERVER_ERROR;
    };
  }
}
