package dev.ordinal.manager.testing;

import dev.ordinal.testbed.Http;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls the ECS API as its clients do, and sees what they see. */
public final class EcsClient {
  private static final JsonMapper MAPPER = JsonMapper.builder().build();

  private final Http http = new Http();
  private final URI endpoint;

  public EcsClient(int port) {
    this.endpoint = URI.create("http://127.0.0.1:" + port);
  }

  /** Starts a task, and answers its ARN. */
  public String run(String request) {
    return call("RunTask", request).path("tasks").path(0).path("taskArn").asString();
  }

  /** The answer to {@code body}, JSON in which ' may stand for ". */
  public JsonNode call(String operation, String body) {
    HttpResponse<String> response = send(operation, body);
    if (response.statusCode() != 200) {
      throw new AssertionError(operation + " failed: " + response.body());
    }
    return MAPPER.readTree(response.body());
  }

  /** The error that answers it: {@code STATUS TYPE: MESSAGE}. */
  public String error(String operation, String body) {
    HttpResponse<String> response = send(operation, body);
    JsonNode error = MAPPER.readTree(response.body());
    return "%d %s: %s"
        .formatted(
            response.statusCode(),
            error.path("__type").asString(""),
            error.path("message").asString(""));
  }

  /** The stream of events, line by line; closing it ends it. */
  public Stream<String> events(String query) {
    HttpRequest request = HttpRequest.newBuilder(endpoint.resolve("/events?" + query)).build();
    return http.stream(request).body();
  }

  /** The JSON that answers a request beside the API; in {@code body} ' may stand for ". */
  public JsonNode ask(String method, String path, String body) {
    return MAPPER.readTree(
        http.send(
                HttpRequest.newBuilder(URI.create(endpoint + path))
                    .method(method, Http.json(body))
                    .build())
            .body());
  }

  /** The status of a plain GET. */
  public int status(String path) {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(endpoint + path)).timeout(Duration.ofMinutes(1)).build();
    return http.send(request).statusCode();
  }

  public static JsonNode json(String line) {
    return MAPPER.readTree(line);
  }

  private HttpResponse<String> send(String operation, String body) {
    return http.callAws(endpoint, "AmazonEC2ContainerServiceV20141113." + operation, body);
  }
}
