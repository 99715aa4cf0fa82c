package dev.ordinal.blox;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Asks the API of Blox as its clients do. In JSON that is sent ' may stand for ". */
final class BloxClient {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  private final HttpClient http = HttpClient.newHttpClient();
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
  Stream<String> lines(String path) throws IOException, InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(URI.create(address + path)).build();
    return http.send(request, HttpResponse.BodyHandlers.ofLines()).body();
  }

  private HttpResponse<String> send(String method, String path, String body) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(address + path))
            .method(method, BodyPublishers.ofString(body.replace('\'', '"')))
            .build();
    try {
      return http.send(request, HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new AssertionError(method + " " + path + " was not answered", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }
}
