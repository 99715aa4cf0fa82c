package dev.ordinal.agent.runtime;

import com.github.dockerjava.api.model.AuthConfig;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Request.Method;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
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

  private static final Logger LOG = LoggerFactory.getLogger(Engine.class);
  private static final int ERROR_MIN = 400;

  private final DefaultDockerClientConfig config =
      DefaultDockerClientConfig.createDefaultConfigBuilder().build();
  private final DockerHttpClient http =
      new ZerodepDockerHttpClient.Builder()
          .dockerHost(config.getDockerHost())
          .sslConfig(config.getSSLConfig())
          .build();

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
  }

  /** Reads the answer to a request. */
  interface Answer<T> {
    T read(BufferedReader lines) throws IOException, InterruptedException, Refused;
  }

  /** Escapes a value for a path or a query. */
  static String escape(String value) {
    return URLEncoder.encode(value, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /** Whether the engine is reached by a socket in this machine's file system. */
  boolean isLocal() {
    return "unix".equals(config.getDockerHost().getScheme());
  }

  /** The login for the registry of {@code image} in the agent's Docker configuration. */
  AuthConfig login(String image) {
    return config.effectiveAuthConfig(image);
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

  <T> T send(Request request, Answer<T> answer) throws Refused, InterruptedException {
    while (true) {
      // Only the response is closed: closing its body would read an endless stream to the end.
      try (DockerHttpClient.Response response = http.execute(request)) {
        BufferedReader lines =
            new BufferedReader(new InputStreamReader(response.getBody(), StandardCharsets.UTF_8));
        if (response.getStatusCode() >= ERROR_MIN) {
          throw new Refused(response.getStatusCode(), json(lines).path("message").asString(""));
        }
        return answer.read(lines);
      } catch (IOException | RuntimeException unanswered) {
        pause(unanswered);
      }
    }
  }

  private static JsonNode json(BufferedReader lines) throws IOException {
    return JsonMapper.shared().readTree(lines.readAllAsString());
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
