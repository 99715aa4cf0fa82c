package dev.ordinal.agent.runtime;

import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Request.Method;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import com.google.common.base.Throwables;
import dev.ordinal.common.Host;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * The API of the Docker engine of {@code DOCKER_HOST}, or of this machine. It exchanges plain JSON,
 * so the settings in a payload reach the engine whole, also those that no client library knows.
 *
 * <p>Calls are repeated until the engine answers: containers may run on while it restarts, and must
 * not be taken for gone. So every request must be safe to repeat.
 */
final class Engine implements AutoCloseable {
  static final int NOT_FOUND = 404;
  static final int CONFLICT = 409;
  static final int NOT_IMPLEMENTED = 501;

  private static final Logger LOG = LoggerFactory.getLogger(Engine.class);
  private static final int BAD_REQUEST = 400;
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;
  private static final Duration ATTEMPT_MAX = Duration.ofSeconds(10);

  private final DefaultDockerClientConfig config;
  private final DockerHttpClient http;

  /** Names the version of the API in each path; null: the engine was not asked yet. */
  private volatile @Nullable String prefix;

  Engine() {
    this(DefaultDockerClientConfig.createDefaultConfigBuilder().build());
  }

  Engine(DefaultDockerClientConfig config) {
    this.config = config;
    this.http =
        new ZerodepDockerHttpClient.Builder()
            .dockerHost(config.getDockerHost())
            .sslConfig(config.getSSLConfig())
            .build();
  }

  /** The engine has answered with an error. */
  static final class Refused extends Exception {
    private static final long serialVersionUID = 1L;

    private final int status;

    Refused(int status, String message) {
      super(message);
      this.status = status;
    }

    boolean is(int other) {
      return status == other;
    }

    /** Whether the engine does not allow or offer such a call at all. */
    boolean isOfPolicy() {
      return is(UNAUTHORIZED) || is(FORBIDDEN) || is(NOT_IMPLEMENTED);
    }

    /** Whether the call names something invalid or missing. */
    boolean isOfName() {
      return is(BAD_REQUEST) || is(NOT_FOUND);
    }
  }

  /** Reads the answer to a request. */
  interface Answer<T> {
    T read(DockerHttpClient.Response response) throws IOException, InterruptedException, Refused;
  }

  /** Escapes a value for a path or a query. */
  static String escape(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** The parameter of a query that selects by these values. */
  static String filters(Map<String, List<String>> values) {
    return "filters=" + escape(JsonMapper.shared().writeValueAsString(values));
  }

  /** Whether the engine is reached by a socket in this machine's file system. */
  boolean isLocal() {
    return "unix".equals(config.getDockerHost().getScheme());
  }

  /** Describes an object; empty: there is none at {@code path}. */
  Optional<JsonNode> inspect(String path) throws InterruptedException {
    while (true) {
      try {
        return Optional.of(call(Method.GET, path));
      } catch (Refused refused) {
        if (refused.is(NOT_FOUND)) {
          return Optional.empty();
        }
        pause(refused);
      }
    }
  }

  /** The ID of the image with this name or ID; empty: the engine lacks it. */
  Optional<String> imageId(String image) throws InterruptedException {
    try {
      return Optional.of(
          call(Method.GET, "/images/" + escape(image) + "/json").path("Id").asString());
    } catch (Refused missingOrInvalid) {
      return Optional.empty();
    }
  }

  /** Reads a path that every engine has. */
  JsonNode list(String path) throws InterruptedException {
    return inspect(path)
        .orElseThrow(() -> new IllegalStateException("DOCKER_HOST is no engine: it lacks " + path));
  }

  JsonNode call(Method method, String path) throws Refused, InterruptedException {
    return send(Request.builder().method(method).path(path).build(), Engine::json);
  }

  JsonNode post(String path, JsonNode body) throws Refused, InterruptedException {
    Request.Builder request =
        Request.builder()
            .method(Method.POST)
            .path(path)
            .putHeader("Content-Type", "application/json");
    byte[] bytes = JsonMapper.shared().writeValueAsBytes(body);
    return send(request.bodyBytes(bytes).build(), Engine::json);
  }

  /** Sends a request once, and takes over its connection. */
  EngineStream upgrade(String path, JsonNode body) throws IOException, InterruptedException {
    return EngineStream.open(config.getDockerHost(), config.getSSLConfig(), prefix() + path, body);
  }

  /** Deletes an object, if it exists and is not in use. */
  void delete(String path) throws InterruptedException {
    try {
      JsonNode _ = call(Method.DELETE, path);
    } catch (Refused refused) {
      if (!refused.is(NOT_FOUND)) {
        LOG.atWarn()
            .addKeyValue("path", path)
            .log("Docker keeps an object: " + refused.getMessage());
      }
    }
  }

  /** Describes a file in a container; empty: there is none. */
  Optional<JsonNode> stat(String archivePath) throws Refused, InterruptedException {
    try {
      return Optional.of(
          send(
              Request.builder().method("HEAD").path(archivePath).build(),
              response ->
                  JsonMapper.shared()
                      .readTree(
                          Base64.getDecoder()
                              .decode(response.getHeader("X-Docker-Container-Path-Stat")))));
    } catch (Refused refused) {
      if (refused.is(NOT_FOUND)) {
        return Optional.empty();
      }
      throw refused;
    }
  }

  <T> T send(Request request, Answer<T> answer) throws Refused, InterruptedException {
    while (true) {
      try {
        return sendOnce(request, answer);
      } catch (IOException | RuntimeException unanswered) {
        pause(unanswered);
      }
    }
  }

  /** Why the engine cannot work; empty: it can. One that is deadlocked still answers a ping. */
  Optional<String> check() throws InterruptedException {
    return attempt(Method.GET, "/containers/json?limit=1");
  }

  /** Calls once and with a time limit, and returns why that failed; empty: it did not. */
  Optional<String> attempt(Method method, String path) throws InterruptedException {
    Request request = Request.builder().method(method).path(path).build();
    try {
      JsonNode _ =
          TimeLimit.call(Host.system(), ATTEMPT_MAX, () -> sendOnce(request, Engine::json));
      return Optional.empty();
    } catch (ExecutionException | TimeoutException failed) {
      return Optional.of(
          "Docker at %s fails: %s"
              .formatted(config.getDockerHost(), Throwables.getRootCause(failed).getMessage()));
    }
  }

  <T> T sendOnce(Request request, Answer<T> answer)
      throws IOException, Refused, InterruptedException {
    String used = prefix();
    try {
      return exchange(under(used, request), answer);
    } catch (Refused refused) {
      // An engine that was upgraded meanwhile may have dropped that version.
      if (!refused.is(BAD_REQUEST) || negotiate().equals(used)) {
        throw refused;
      }
      return exchange(under(prefix(), request), answer);
    }
  }

  private static Request under(String prefix, Request request) {
    return Request.builder().from(request).path(prefix + request.path()).build();
  }

  private String prefix() throws IOException, InterruptedException {
    String known = prefix;
    return known == null ? negotiate() : known;
  }

  private String negotiate() throws IOException, InterruptedException {
    Request request = Request.builder().method(Method.GET).path("/version").build();
    try {
      String chosen = EngineVersions.prefix(exchange(request, Engine::json));
      prefix = chosen;
      return chosen;
    } catch (Refused refused) {
      throw new IOException("DOCKER_HOST refuses /version: " + refused.getMessage(), refused);
    }
  }

  private <T> T exchange(Request request, Answer<T> answer)
      throws IOException, Refused, InterruptedException {
    // Only the response is closed: closing its body would read an endless stream to the end.
    try (DockerHttpClient.Response response = http.execute(request)) {
      if (response.getStatusCode() >= BAD_REQUEST) {
        throw new Refused(response.getStatusCode(), json(response).path("message").asString(""));
      }
      return answer.read(response);
    }
  }

  /** The body of a response. It is closed with the response. */
  static BufferedReader lines(DockerHttpClient.Response response) {
    return new BufferedReader(new InputStreamReader(response.getBody(), StandardCharsets.UTF_8));
  }

  private static JsonNode json(DockerHttpClient.Response response) throws IOException {
    return JsonMapper.shared().readTree(lines(response).readAllAsString());
  }

  static void pause(Exception cause) throws InterruptedException {
    if (!Thread.currentThread().isInterrupted()) {
      LOG.atWarn()
          .addKeyValue("cause", cause.getMessage())
          .log("Docker fails a call; trying again");
    }
    TimeUnit.SECONDS.sleep(1);
  }

  @Override
  public void close() {
    try {
      http.close();
    } catch (IOException e) {
      LOG.atDebug().setCause(e).log("the connection to the engine could not be closed");
    }
  }
}
