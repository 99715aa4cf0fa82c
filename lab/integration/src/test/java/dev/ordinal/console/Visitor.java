package dev.ordinal.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testbed.Http;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Makes the requests of the console's pages, and keeps its session as a browser does. */
final class Visitor implements AutoCloseable {
  private final Http http;
  private final String url;
  private String session = "";

  Visitor(Console console) {
    this(console, HttpClient.newBuilder());
  }

  Visitor(Console console, HttpClient.Builder settings) {
    this.http = new Http(settings.version(HttpClient.Version.HTTP_1_1));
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
    return http.send(request(path, headers).build());
  }

  /** Posts as the console's pages do. Single quotes stand for double ones. */
  HttpResponse<String> post(String name, String json) {
    return postWith(name, json, "Origin", url, "Content-Type", "application/json");
  }

  HttpResponse<String> postWith(String name, String json, String... headers) {
    HttpRequest.Builder request = request("/api/" + name, headers).POST(Http.json(json));
    HttpResponse<String> response = http.send(request.build());
    session = JsonMapper.shared().readTree(response.body()).path("session").asString(session);
    return response;
  }

  /** The lines of a stream of events. */
  HttpResponse<Stream<String>> follow(String request) {
    return http.stream(request("/api/" + request).build());
  }

  String session() {
    return session;
  }

  private HttpRequest.Builder request(String path, String... headers) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create(url + path)).timeout(Duration.ofMinutes(1));
    if (!session.isEmpty()) {
      request.header("Ordinal-Session", session);
    }
    return headers.length == 0 ? request : request.headers(headers);
  }

  @Override
  public void close() {
    http.close();
  }
}
