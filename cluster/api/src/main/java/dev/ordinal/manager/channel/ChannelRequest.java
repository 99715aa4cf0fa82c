package dev.ordinal.manager.channel;

import com.google.common.hash.Hashing;
import java.util.Map;
import java.util.TreeSet;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The first message of a channel.
 *
 * @param kind selects the service, such as {@code logs}
 * @param body its arguments
 */
public record ChannelRequest(String kind, JsonNode body) {

  /** All releases refuse an unknown kind with these words. */
  public static final String NO_SUCH_KIND = "offers no channel of the kind";

  /** {@code body} is anything that can be written as JSON. */
  public static ChannelRequest of(String kind, Object body) {
    return new ChannelRequest(kind, JsonMapper.shared().valueToTree(body));
  }

  /** Reads what {@link #toBytes} wrote. */
  public static ChannelRequest parse(byte[] bytes) throws ChannelException {
    try {
      JsonNode request = JsonMapper.shared().readTree(bytes);
      return new ChannelRequest(request.path("kind").asString(""), request.path("body"));
    } catch (JacksonException malformed) {
      throw new ChannelException("The request of a channel must be JSON.");
    }
  }

  /** Converts the body of a request. */
  public static <T> T read(JsonNode body, Class<T> type) throws ChannelException {
    if (!body.isObject()) {
      throw new ChannelException("The body of a request must be a JSON object.");
    }
    try {
      return JsonMapper.shared().treeToValue(body, type);
    } catch (JacksonException malformed) {
      throw new ChannelException("The request is not valid: " + malformed.getOriginalMessage());
    }
  }

  /** The SHA-256 of a request's bytes. It stands in the URL, so that a signature covers it. */
  public static String digest(byte[] bytes) {
    return Hashing.sha256().hashBytes(bytes).toString();
  }

  /** Returns the path and the query at which a caller sends this request. */
  static String path(byte[] bytes) {
    return ChannelSocket.PATH + "?" + ChannelSocket.DIGEST + "=" + digest(bytes);
  }

  public byte[] toBytes() {
    return JsonMapper.shared().writeValueAsBytes(this);
  }

  /**
   * Selects the service for this request.
   *
   * @param server who offers them, for the error message
   */
  public <T> T select(Map<String, T> services, String server) throws ChannelException {
    T service = services.get(kind);
    if (service == null) {
      throw new ChannelException(
          "The %s %s '%s', only %s."
              .formatted(server, NO_SUCH_KIND, kind, new TreeSet<>(services.keySet())));
    }
    return service;
  }
}
