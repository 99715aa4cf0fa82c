package dev.ordinal.manager.aws;

import com.google.common.xml.XmlEscapers;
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
  S3("application/xml");

  private final String contentType;

  AwsProtocol(String contentType) {
    this.contentType = contentType;
  }

  /** Encodes {@code fields}, whose values are maps, lists, texts and booleans. */
  AwsReply answer(String operation, Map<String, ?> fields, String requestId) {
    String body =
        switch (this) {
          case EC2 -> xml(operation + "Response", fields);
          case QUERY -> xml(operation + "Response", Map.of(operation + "Result", fields));
          case JSON -> JsonMapper.shared().writeValueAsString(fields);
          case S3 -> throw new IllegalStateException("no operation is served in " + this);
        };
    return new AwsReply(200, contentType, requestId, body);
  }

  AwsReply error(int status, String code, String message, String requestId) {
    Map<String, String> error = Map.of("Code", code, "Message", message);
    String body =
        switch (this) {
          case EC2 ->
              xml("Response", Map.of("Errors", Map.of("Error", error), "RequestID", requestId));
          case QUERY -> xml("ErrorResponse", Map.of("Error", error, "RequestId", requestId));
          case S3 -> xml("Error", error);
          case JSON ->
              JsonMapper.shared().writeValueAsString(Map.of("__type", code, "message", message));
        };
    return new AwsReply(status, contentType, requestId, body);
  }

  private static String xml(String root, Map<String, ?> fields) {
    StringBuilder out = new StringBuilder();
    element(root, fields, out);
    return out.toString();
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
}
