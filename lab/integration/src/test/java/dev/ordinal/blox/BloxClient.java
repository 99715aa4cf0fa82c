package dev.ordinal.blox;

import dev.ordinal.testbed.Http;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Asks the API of Blox as its clients do. In JSON that is sent ' may stand for ". */
final class BloxClient {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  private final Http http = new Http();
  private final String address;

  BloxClient(int port) {
    this.address = "http://127.0.0.1:" + port;
  }

  JsonNode get(String path) {
    return json("GET", path, "");
  }

  JsonNode post(String path, String body) {
    return json("POST", path, body);
  }

  JsonNode put(String path, String body) {
    return json("PUT", path, body);
  }

  private JsonNode json(String method, String path, String body) {
    HttpResponse<String> response = send(method, path, body);
    if (response.statusCode() != 200) {
      throw new AssertionError("%s %s: %s".formatted(method, path, response.body()));
    }
    return MAPPER.readTree(response.body());
  }

  /** Status and body. */
  String answer(String method, String path, String body) {
    HttpResponse<String> response = send(method, path, body);
    return response.statusCode() + " " + response.body().strip();
  }

  /** The lines of a stream; closing it ends it. */
  Stream<String> lines(String path) {
    HttpRequest request = HttpRequest.newBuilder(URI.create(address + path)).build();
    return http.stream(request).body();
  }

  private HttpResponse<String> send(String method, String path, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address + path)).method(method, Http.json(body)).build();
    return http.send(request);
  }
}
