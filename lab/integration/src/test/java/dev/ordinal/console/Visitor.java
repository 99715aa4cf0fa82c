package dev.ordinal.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Makes the requests of the console's pages, and keeps its session as a browser does. */
final class Visitor implements AutoCloseable {
  private final HttpClient http;
  private final String url;
  private String session = "";

  Visitor(Console console) {
    this(console, HttpClient.newBuilder());
  }

  Visitor(Console console, HttpClient.Builder http) {
    this.http = http.version(HttpClient.Version.HTTP_1_1).build();
    this.url = console.url().replaceFirst("/\\?.*", "");
  }

  /** The view of {@code /api/REQUEST}, which must succeed. */
  JsonNode view(String request) {
    HttpResponse<String> response = get("/api/" + request);
    assertThat(response.statusCode()).as(request + ": " + response.body()).isEqualTo(200);
    return JsonMapper.shared().readTree(response.body());
  }

  int status(String request) {
    return get("/api/" + request).statusCode();
  }

  /** {@code headers} are names and values in turn. */
  HttpResponse<String> get(String path, String... headers) {
    return send(request(path, headers), BodyHandlers.ofString());
  }

  /** Posts as the console's pages do. Single quotes stand for double ones. */
  HttpResponse<String> post(String name, String json) {
    return postWith(name, json, "Origin", url, "Content-Type", "application/json");
  }

  HttpResponse<String> postWith(String name, String json, String... headers) {
    HttpRequest.Builder request =
        request("/api/" + name, headers)
            .POST(HttpRequest.BodyPublishers.ofString(json.replace('\'', '"')));
    HttpResponse<String> response = send(request, BodyHandlers.ofString());
    session = JsonMapper.shared().readTree(response.body()).path("session").asString(session);
    return response;
  }

  /** The lines of a stream of events. */
  HttpResponse<Stream<String>> follow(String request) {
    return send(request("/api/" + request), BodyHandlers.ofLines());
  }

  String session() {
    return session;
  }

  private HttpRequest.Builder request(String path, String... headers) {
    HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path));
    if (!session.isEmpty()) {
      request.header("Ordinal-Session", session);
    }
    return headers.length == 0 ? request : request.headers(headers);
  }

  private <T> HttpResponse<T> send(HttpRequest.Builder request, HttpResponse.BodyHandler<T> body) {
    return http.sendAsync(request.build(), body).orTimeout(1, TimeUnit.MINUTES).join();
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
