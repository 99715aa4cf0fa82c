package dev.ordinal.manager.http;

import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The parts of a request that a signature covers.
 *
 * @param uri the path, with the query if there is one
 * @param headers by lower-case name
 */
public record SignedRequest(
    String method, String uri, Map<String, List<String>> headers, String body) {
  public SignedRequest {
    headers = new TreeMap<>(headers);
  }

  /** The first header with this lower-case name; empty if there is none. */
  String header(String name) {
    return headers.getOrDefault(name, List.of("")).getFirst();
  }

  /** The URL at which the client has reached this manager. */
  String endpoint() {
    return (header(ApiHandler.SCHEME).equals("https") ? "https" : "http") + "://" + header("host");
  }

  /** The first parameter of the query with this name. */
  Optional<String> parameter(String name) {
    return new QueryStringDecoder(uri)
        .parameters().getOrDefault(name, List.of()).stream().findFirst();
  }
}
