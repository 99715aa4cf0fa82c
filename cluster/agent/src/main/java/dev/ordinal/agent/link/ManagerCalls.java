package dev.ordinal.agent.link;

import dev.ordinal.manager.channel.ChannelService;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.program.Signer;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Calls the ECS API and retries until a manager answers. All attempts have the same ID, so the call
 * takes effect once.
 */
public final class ManagerCalls {
  private static final Logger LOG = LoggerFactory.getLogger(ManagerCalls.class);
  private static final JsonMapper MAPPER = Times.SECONDS.mapper();
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final long PAUSE_MILLIS = 50;
  private static final long PAUSE_MILLIS_MAX = 5_000;

  /** After this many rounds, pauses no longer grow. */
  private static final int ROUNDS_MAX = 10;

  private static final int OK = 200;
  private static final int SERVER_ERROR = 500;

  private final HttpClient http;
  private final List<URI> managers;
  private final Optional<Signer> signer;
  private final Optional<Duration> limit;

  /** The manager to call next: the last one that answered, or the next one after a failure. */
  private final AtomicInteger asked = new AtomicInteger();

  /** Without signatures. */
  public ManagerCalls(HttpClient http, List<URI> managers) {
    this(http, managers, Optional.empty());
  }

  /**
   * @param http can be shared by many agents
   * @param managers the first one is used while it answers, then the next
   * @param signer empty: requests are not signed
   */
  public ManagerCalls(HttpClient http, List<URI> managers, Optional<Signer> signer) {
    this(http, managers, signer, Optional.empty());
  }

  private ManagerCalls(
      HttpClient http, List<URI> managers, Optional<Signer> signer, Optional<Duration> limit) {
    this.http = http;
    this.managers = List.copyOf(managers);
    this.signer = signer;
    this.limit = limit;
  }

  /** Returns the same with a time limit for each call. */
  public ManagerCalls within(Duration time) {
    return new ManagerCalls(http, managers, signer, Optional.of(time));
  }

  /**
   * Calls an operation.
   *
   * @throws EcsException if the manager refuses the call, or there is no answer within the time
   *     limit
   */
  public JsonNode call(String operation, Object body) throws InterruptedException {
    String content = MAPPER.writeValueAsString(body);
    String name = UUID.randomUUID().toString();
    long begun = System.nanoTime();
    for (int attempt = 1; ; attempt++) {
      int index = asked.get();
      URI manager = managers.get(index);
      HttpRequest.Builder request =
          HttpRequest.newBuilder(manager)
              .timeout(PATIENCE)
              .header("Content-Type", "application/x-amz-json-1.1")
              .header("X-Amz-Target", "AmazonEC2ContainerServiceV20141113." + operation)
              .header("amz-sdk-invocation-id", name)
              .POST(HttpRequest.BodyPublishers.ofString(content));
      signer.ifPresent(known -> known.sign(manager, content, request::header));
      try {
        HttpResponse<byte[]> response =
            http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        if (response.statusCode() == OK) {
          return MAPPER.readTree(response.body());
        } else if (response.statusCode() < SERVER_ERROR) {
          throw refusal(MAPPER.readTree(response.body()));
        }
      } catch (IOException | JacksonException e) {
        // An answer without JSON is not from the API: the request was too slow, or it is from a
        // proxy.
        LOG.atDebug().addKeyValue("manager", manager).setCause(e).log("no answer");
      }
      if (limit.isPresent() && System.nanoTime() - begun > limit.get().toNanos()) {
        throw new EcsException(
            EcsException.Kind.SERVER, "%s does not answer; is its store running?", manager);
      }
      boolean _ = asked.compareAndSet(index, (index + 1) % managers.size());
      if (attempt % managers.size() == 0) {
        int rounds = Math.min(attempt / managers.size(), ROUNDS_MAX);
        TimeUnit.MILLISECONDS.sleep(Math.min(PAUSE_MILLIS_MAX, PAUSE_MILLIS << rounds));
      }
    }
  }

  /**
   * Connects an instance to the manager at {@code endpoint}, and calls {@code tasks} for each
   * payload.
   *
   * @param endpoint as returned by a manager
   * @param services serve the channels that the manager opens, by their kind
   * @throws ExecutionException if the connection fails
   */
  public ManagerSocket open(
      String endpoint,
      String cluster,
      String instance,
      Consumer<PayloadMessage> tasks,
      Map<String, ChannelService> services)
      throws InterruptedException, ExecutionException {
    URI uri = ManagerSocket.uri(endpoint, cluster, instance);
    WebSocket.Builder socket = http.newWebSocketBuilder().connectTimeout(PATIENCE);
    signer.ifPresent(known -> known.sign(uri, socket::header));
    return new ManagerSocket(socket, uri, tasks, services);
  }

  /** The error that a manager has answered with; retrying does not help. */
  private static EcsException refusal(JsonNode error) {
    String type = error.path("__type").asString("");
    EcsException.Kind kind =
        Stream.of(EcsException.Kind.values())
            .filter(each -> each.wireName().equals(type))
            .findFirst()
            .orElse(EcsException.Kind.CLIENT);
    return new EcsException(kind, "%s: %s", type, error.path("message").asString(""));
  }
}
