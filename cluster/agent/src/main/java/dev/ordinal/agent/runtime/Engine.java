package dev.ordinal.agent.runtime;

import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.httpclient5.ApacheDockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient;
import com.github.dockerjava.transport.DockerHttpClient.Request;
import com.github.dockerjava.transport.DockerHttpClient.Request.Method;
import com.google.common.base.Throwables;
import dev.ordinal.common.Host;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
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
 * <p>A call is repeated until the engine answers or its time is over, so every request must be safe
 * to repeat. Some questions cannot be given up: containers may run on while the engine restarts,
 * and must not be taken for gone. These are {@linkplain #insist asked again}, and impair the
 * instance if they stay open.
 */
final class Engine implements AutoCloseable {
  static final int NOT_FOUND = 404;
  static final int CONFLICT = 409;
  static final int NOT_IMPLEMENTED = 501;

  private static final Logger LOG = LoggerFactory.getLogger(Engine.class);
  private static final int BAD_REQUEST = 400;
  private static final int UNAUTHORIZED = 401;
  private static final int FORBIDDEN = 403;
  private static final int UNANSWERED = -1;
  private static final Duration CALL_MAX = Duration.ofMinutes(1);

  /** A change gets this many times as long, which outlasts the limit of a container's start. */
  private static final int CHANGE_FACTOR = 4;

  private static final Duration ATTEMPT_MAX = Duration.ofSeconds(10);
  private static final Duration CONFLICT_PAUSE = Duration.ofMillis(100);

  private final DefaultDockerClientConfig config;
  private final DockerHttpClient http;
  private final Duration callMax;
  private final Insistence insistence;

  /** Names the version of the API in each path; null: the engine was not asked yet. */
  private volatile @Nullable String prefix;

  Engine() {
    this(DefaultDockerClientConfig.createDefaultConfigBuilder().build());
  }

  Engine(DefaultDockerClientConfig config) {
    this(config, CALL_MAX);
  }

  Engine(DefaultDockerClientConfig config, Duration callMax) {
    this.callMax = callMax;
    this.insistence = new Insistence(callMax);
    this.config = config;
    this.http =
        new ApacheDockerHttpClient.Builder()
            .dockerHost(config.getDockerHost())
            .sslConfig(config.getSSLConfig())
            .build();
  }

  /** The engine has answered with an error, or not in time. */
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

    boolean isUnanswered() {
      return is(UNANSWERED);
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

  /** The engine has not said in time whether it has an image. */
  static final class Unanswered extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private Unanswered(Refused cause) {
      super(cause.getMessage(), cause);
    }
  }

  /** One or more calls that are safe to repeat. */
  interface Question<T> {
    T ask() throws Refused, InterruptedException;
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

  /** The time limit of a call that reads or deletes. */
  Duration callMax() {
    return callMax;
  }

  /** Describes an object; empty: there is none at {@code path}. */
  Optional<JsonNode> find(String path) throws Refused, InterruptedException {
    try {
      return Optional.of(call(Method.GET, path));
    } catch (Refused refused) {
      if (refused.is(NOT_FOUND)) {
        return Optional.empty();
      }
      throw refused;
    }
  }

  /** The same for what the agent can do without; empty also if the call fails. */
  Optional<JsonNode> tryFind(String path) throws InterruptedException {
    try {
      return find(path);
    } catch (Refused refused) {
      LOG.atWarn().addKeyValue("path", path).log("Docker fails a call: " + refused.getMessage());
      return Optional.empty();
    }
  }

  /** The same for what the agent must know. */
  Optional<JsonNode> inspect(String path) throws InterruptedException {
    return insist(() -> find(path));
  }

  /** The same for a question that delays no task, so it does not impair the instance. */
  Optional<JsonNode> inspectRunning(String path) throws InterruptedException {
    while (true) {
      try {
        return find(path);
      } catch (Refused refused) {
        pause(refused);
      }
    }
  }

  /** Asks until it has the answer. After the time of two calls, {@link #check} fails meanwhile. */
  <T> T insist(Question<T> question) throws InterruptedException {
    return insist(question, Insistence.NONE);
  }

  /** The same for a question about one container, which may be the only one that is stuck. */
  <T> T insist(Question<T> question, Insistence.Excuse excuse) throws InterruptedException {
    return insistence.ask(question, excuse);
  }

  /**
   * Describes the image with this name or ID; empty: it is missing or damaged.
   *
   * @throws Unanswered if that stays unknown
   */
  Optional<JsonNode> image(String image) throws InterruptedException {
    try {
      return find("/images/" + escape(image) + "/json");
    } catch (Refused refused) {
      if (refused.isUnanswered()) {
        throw new Unanswered(refused);
      }
      return Optional.empty();
    }
  }

  /** The ID of an {@link #image}. */
  Optional<String> imageId(String image) throws InterruptedException {
    return image(image).map(found -> found.path("Id").asString());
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
    try {
      return within(
          callMax,
          "POST " + path,
          () ->
              EngineStream.open(
                  config.getDockerHost(), config.getSSLConfig(), prefix() + path, body));
    } catch (Refused refused) {
      throw new IOException(refused.getMessage(), refused);
    }
  }

  /** Deletes an object, if it exists and is not in use. */
  void delete(String path) throws InterruptedException {
    try {
      JsonNode _ = call(Method.DELETE, path);
    } catch (Refused refused) {
      warnIfKept(path, refused);
    }
  }

  /** Deletes a container, and {@linkplain #insist insists} on the result of the removal. */
  void deleteInsistently(String path, Insistence.Excuse excuse) throws InterruptedException {
    boolean _ =
        insist(
            () -> {
              try {
                JsonNode _ = call(Method.DELETE, path);
              } catch (Refused refused) {
                if (refused.isUnanswered() || refused.is(CONFLICT)) { // A removal is in progress.
                  throw refused;
                }
                warnIfKept(path, refused);
              }
              return true;
            },
            excuse);
  }

  /** Deletes a container, and waits a short time for a removal that another call has begun. */
  void deleteBriefly(String path) throws InterruptedException {
    Request request = Request.builder().method(Method.DELETE).path(path).build();
    try {
      JsonNode _ = within(ATTEMPT_MAX, name(request), () -> repeatOnConflict(request));
    } catch (Refused refused) {
      warnIfKept(path, refused);
    }
  }

  private JsonNode repeatOnConflict(Request request)
      throws IOException, Refused, InterruptedException {
    while (true) {
      try {
        return transmit(request, Engine::json);
      } catch (Refused refused) {
        if (!refused.is(CONFLICT)) {
          throw refused;
        }
        Thread.sleep(CONFLICT_PAUSE);
      }
    }
  }

  private static void warnIfKept(String path, Refused refused) {
    if (!refused.is(NOT_FOUND)) {
      LOG.atWarn().addKeyValue("path", path).log("Docker keeps an object: " + refused.getMessage());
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
    boolean isChange = List.of("POST", "PUT").contains(request.method());
    return send(request, isChange ? callMax.multipliedBy(CHANGE_FACTOR) : callMax, answer);
  }

  <T> T send(Request request, Duration limit, Answer<T> answer)
      throws Refused, InterruptedException {
    return within(limit, name(request), () -> stream(request, answer));
  }

  /** Sends a request that would be outdated if it were repeated. */
  <T> T sendOnce(Request request, Answer<T> answer) throws Refused, InterruptedException {
    return within(callMax, name(request), () -> transmit(request, answer));
  }

  private static String name(Request request) {
    return request.method() + " " + request.path().split("[?]", 2)[0];
  }

  private static <T> T within(Duration limit, String name, Callable<T> call)
      throws Refused, InterruptedException {
    try {
      return TimeLimit.call(Host.system(), limit, call);
    } catch (TimeoutException hung) {
      throw new Refused(UNANSWERED, name + " got " + hung.getMessage());
    } catch (ExecutionException failed) {
      Throwable cause = Objects.requireNonNull(failed.getCause());
      Throwables.throwIfInstanceOf(cause, Error.class);
      Throwables.throwIfInstanceOf(cause, Refused.class);
      throw new Refused(UNANSWERED, String.valueOf(cause.getMessage()));
    }
  }

  /** Sends a request whose answer lasts as long as a pull or a container. It has no time limit. */
  <T> T stream(Request request, Answer<T> answer) throws Refused, InterruptedException {
    while (true) {
      try {
        return transmit(request, answer);
      } catch (IOException | RuntimeException unanswered) {
        pause(unanswered);
      }
    }
  }

  /** Why the engine cannot work; empty: it can. One that is deadlocked still answers a ping. */
  Optional<String> check() throws InterruptedException {
    return outage()
        .or(() -> insistence.overdue().map(this::failure).min(Comparator.naturalOrder()));
  }

  /** Why the engine does not list its containers; empty: it does. */
  Optional<String> outage() throws InterruptedException {
    return attempt(Method.GET, "/containers/json?limit=1");
  }

  /** Calls once and with a time limit, and returns why that failed; empty: it did not. */
  Optional<String> attempt(Method method, String path) throws InterruptedException {
    Request request = Request.builder().method(method).path(path).build();
    try {
      JsonNode _ =
          TimeLimit.call(Host.system(), ATTEMPT_MAX, () -> transmit(request, Engine::json));
      return Optional.empty();
    } catch (ExecutionException | TimeoutException failed) {
      return Optional.of(failure(failed));
    }
  }

  private String failure(Exception cause) {
    return "Docker at %s fails: %s"
        .formatted(config.getDockerHost(), Throwables.getRootCause(cause).getMessage());
  }

  private <T> T transmit(Request request, Answer<T> answer)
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
        int status = response.getStatusCode();
        String fallback = name(request) + " got status " + status;
        throw new Refused(status, json(response).path("message").asString(fallback));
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
