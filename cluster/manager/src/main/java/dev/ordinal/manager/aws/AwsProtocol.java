package dev.ordinal.manager.aws;

import com.google.common.io.ByteArrayDataOutput;
import com.google.common.io.ByteStreams;
import com.google.common.xml.XmlEscapers;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.json.JsonMapper;

/** Encodes answers and errors as the clients of a service expect them. */
public enum AwsProtocol {
  EC2("text/xml"),
  QUERY("text/xml"),
  JSON("application/x-amz-json-1.1"),
  /** Only for errors. */
  S3("application/xml"),
  /** Only for errors. */
  CBOR("application/cbor");

  private final String contentType;

  AwsProtocol(String contentType) {
    this.contentType = contentType;
  }

  /** Encodes {@code fields}, whose values are maps, lists, texts and booleans. */
  AwsReply answer(String operation, Map<String, ?> fields, String requestId) {
    byte[] body =
        switch (this) {
          case EC2 -> xml(operation + "Response", fields);
          case QUERY -> xml(operation + "Response", Map.of(operation + "Result", fields));
          case JSON -> JsonMapper.shared().writeValueAsBytes(fields);
          case S3, CBOR -> throw new IllegalStateException("no operation is served in " + this);
        };
    return reply(200, body, requestId);
  }

  AwsReply error(int status, String code, String message, String requestId) {
    Map<String, String> error = Map.of("Code", code, "Message", message);
    Map<String, String> typed = Map.of("__type", code, "message", message);
    byte[] body =
        switch (this) {
          case EC2 ->
              xml("Response", Map.of("Errors", Map.of("Error", error), "RequestID", requestId));
          case QUERY -> xml("ErrorResponse", Map.of("Error", error, "RequestId", requestId));
          case S3 -> xml("Error", error);
          case JSON -> JsonMapper.shared().writeValueAsBytes(typed);
          case CBOR -> cbor(typed);
        };
    return reply(status, body, requestId);
  }

  private AwsReply reply(int status, byte[] body, String requestId) {
    Map<String, String> headers = new TreeMap<>();
    headers.put("Content-Type", contentType);
    headers.put("x-amzn-RequestId", requestId);
    if (this == CBOR) {
      headers.put("smithy-protocol", "rpc-v2-cbor");
    }
    return new AwsReply(status, headers, ByteBuffer.wrap(body));
  }

  private static byte[] xml(String root, Map<String, ?> fields) {
    StringBuilder out = new StringBuilder();
    element(root, fields, out);
    return out.toString().getBytes(StandardCharsets.UTF_8);
  }

  private static void element(Object name, Object value, StringBuilder out) {
    out.append('<').append(name).append('>');
    switch (value) {
      case Map<?, ?> fields ->
          new TreeMap<Object, Object>(fields).forEach((key, each) -> element(key, each, out));
      case List<?> items -> items.forEach(each -> element("item", each, out));
      default -> out.append(XmlEscapers.xmlContentEscaper().escape(value.toString()));
    }
    out.append("</").append(name).append('>');
  }

  /** Encodes a map of fewer than 24 texts (RFC 8949, section 3.1). */
  private static byte[] cbor(Map<String, String> fields) {
    int map = 0xa0;
    int textWithIntLength = 0x7a;
    ByteArrayDataOutput out = ByteStreams.newDataOutput();
    out.write(map + fields.size());
    fields.forEach((name, value) -> {
      for (String text : List.of(name, value)) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        out.write(textWithIntLength);
        out.writeInt(bytes.length);
        out.write(bytes);
      }
    });
    return out.toByteArray();
  }
}
