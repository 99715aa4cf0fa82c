package dev.ordinal.manager.remote;

import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.inspect.NamedTasks;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.program.Signer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Calls cluster managers for a person at a terminal. It tries each manager once and then fails,
 * where an agent would keep trying.
 */
public final class ManagerClient implements AutoCloseable {
  private static final JsonMapper MAPPER = Times.SECONDS.mapper();
  private static final String TARGET = "AmazonEC2ContainerServiceV20141113.";
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final int OK = 200;

  private final HttpClient http;
  private final List<URI> managers;
  private final Optional<Signer> signer;
  private final String cluster;
  private volatile URI current;

  /**
   * Creates a client, which closes {@code http}.
   *
   * @param signer empty: requests are not signed
   */
  public ManagerClient(
      HttpClient http, List<URI> managers, Optional<Signer> signer, String cluster) {
    for (URI manager : managers) {
      if (manager.getHost() == null || !String.valueOf(manager.getScheme()).matches("https?")) {
        throw new IllegalArgumentException(
            "a manager's URL is like http://127.0.0.1:7500, not '%s'".formatted(manager));
      }
    }
    this.http = http;
    this.managers = List.copyOf(managers);
    this.signer = signer;
    this.cluster = cluster;
    this.current = managers.getFirst();
  }

  public String cluster() {
    return cluster;
  }

  /** The manager that answered the last call; before any call, the first one. */
  public URI manager() {
    return current;
  }

  /** For requests that are not operations, such as websockets. */
  public HttpClient http() {
    return http;
  }

  /** Passes the headers that sign a GET or a websocket to {@code header}; none without a key. */
  public void sign(URI uri, BiConsumer<String, String> header) {
    signer.ifPresent(known -> known.sign(uri, header));
  }

  /** Opens streams, such as logs, with the same managers and key. */
  public ManagerChannels channels() {
    return new ManagerChannels(http, managers, signer);
  }

  /** Resolves the name of a service, job or task, see {@link TaskSelection#of}. */
  public NamedTasks resolve(String name) throws InterruptedException {
    return call(NamedTasks.OPERATION, new NamedTasks.Query(cluster, name), NamedTasks.class);
  }

  /**
   * Calls an operation. It may be carried out twice if a manager fails meanwhile.
   *
   * @throws EcsException if a manager refuses the call, or none answers
   */
  public <T> T call(String operation, Object body, Class<T> answer) throws InterruptedException {
    String content = MAPPER.writeValueAsString(body);
    List<String> failures = new ArrayList<>();
    int first = managers.indexOf(current);
    for (int i = 0; i < managers.size(); i++) {
      URI manager = managers.get((first + i) % managers.size());
      try {
        T result = MAPPER.readValue(post(manager, operation, content), answer);
        current = manager;
        return result;
      } catch (IOException e) {
        failures.add(manager + ": " + Objects.requireNonNullElse(e.getMessage(), "no connection"));
      } catch (JacksonException e) {
        failures.add(manager + ": its answer is not that of a cluster manager");
      }
    }
    throw new EcsException(
        EcsException.Kind.SERVER,
        "no manager answers (%s); start one with 'ordinal cloud up', or give --manager",
        String.join("; ", failures));
  }

  private byte[] post(URI manager, String operation, String content)
      throws IOException, InterruptedException {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(manager)
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(TIMEOUT)
            .header("Content-Type", "application/x-amz-json-1.1")
            .header("X-Amz-Target", TARGET + operation)
            .POST(HttpRequest.BodyPublishers.ofString(content));
    signer.ifPresent(known -> known.sign(manager, content, request::header));
    HttpResponse<byte[]> response =
        http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
    if (response.statusCode() == OK) {
      return response.body();
    }
    EcsException refusal = refusal(manager, operation, MAPPER.readTree(response.body()));
    if (refusal.isOfTheService()) {
      throw new IOException(refusal.getMessage(), refusal);
    }
    throw refusal;
  }

  private static EcsException refusal(URI manager, String operation, JsonNode error) {
    String type = error.path("__type").asString("");
    EcsException.Kind kind =
        Stream.of(EcsException.Kind.values())
            .filter(each -> each.wireName().equals(type))
            .findFirst()
            .orElse(EcsException.Kind.SERVER);
    String message = error.path("message").asString("it failed without a message");
    return switch (kind) {
      case UNKNOWN_OPERATION ->
          new EcsException(
              kind, "%s has no operation %s; upgrade that manager", manager, operation);
      case MISSING_AUTHENTICATION_TOKEN ->
          new EcsException(
              kind,
              "%s needs an access key; give --access-key, or set AWS_ACCESS_KEY_ID and"
                  + " AWS_SECRET_ACCESS_KEY",
              manager);
      default -> new EcsException(kind, "%s", message);
    };
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
