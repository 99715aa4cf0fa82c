package dev.ordinal.manager.client;

import com.google.common.base.Suppliers;
import com.google.common.base.Throwables;
import dev.ordinal.common.Backoff;
import dev.ordinal.common.Host;
import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.program.Signer;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Calls the ECS API of cluster managers. It stays with one manager while that one answers. */
public final class ManagerClient {
  private static final Logger LOG = LoggerFactory.getLogger(ManagerClient.class);
  private static final JsonMapper MAPPER = Times.SECONDS.mapper();
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /** A request that preempts waits for its victims. */
  private static final Duration LAUNCH_PATIENCE = Duration.ofSeconds(60);

  private static final Set<String> LAUNCHES = Set.of("RunTask", "StartTask");

  private static final Duration PAUSE_MIN = Duration.ofMillis(100);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(5);
  private static final Duration WARNING_PAUSE = Duration.ofMinutes(1);
  private static final int OK = 200;
  private static final int SERVER_ERROR = 500;

  private final Host host;
  private final HttpClient http;
  private final Supplier<List<URI>> managers;
  private final Supplier<Optional<Signer>> signer;
  private final Optional<Duration> limit;

  /**
   * The manager to call next: the last one that answered, or the next one after a failure. While it
   * is not among the managers, their first stands for it.
   */
  private final AtomicReference<URI> asked = new AtomicReference<>(URI.create(""));

  /** When the last warning about each manager was logged. */
  private final Map<URI, Long> warnedNanos = new HashMap<>();

  /** Without signatures. */
  public ManagerClient(HttpClient http, List<URI> managers) {
    this(http, managers, Optional.empty());
  }

  /**
   * @param http can be shared by many agents
   * @param managers the first one is used while it answers, then the next
   * @param signer empty: requests are not signed
   */
  public ManagerClient(HttpClient http, List<URI> managers, Optional<Signer> signer) {
    this(http, Suppliers.ofInstance(List.copyOf(managers)), signer);
  }

  /** The same for managers that come and go. */
  public ManagerClient(HttpClient http, Supplier<List<URI>> managers, Optional<Signer> signer) {
    this(Host.system(), http, managers, () -> signer, Optional.empty());
  }

  private ManagerClient(
      Host host,
      HttpClient http,
      Supplier<List<URI>> managers,
      Supplier<Optional<Signer>> signer,
      Optional<Duration> limit) {
    this.host = host;
    this.http = http;
    this.managers = managers;
    this.signer = signer;
    this.limit = limit;
  }

  /** Returns the same with a time limit for each {@link #call}. */
  public ManagerClient within(Duration time) {
    return new ManagerClient(host, http, managers, signer, Optional.of(time));
  }

  /** Returns the same with the clocks and randomness of {@code other}. */
  public ManagerClient on(Host other) {
    return new ManagerClient(other, http, managers, signer, limit);
  }

  /** Returns the same for a key that changes: it asks {@code present} for each request. */
  public ManagerClient signedBy(Supplier<Optional<Signer>> present) {
    return new ManagerClient(host, http, managers, present, limit);
  }

  /** The manager that gets the next call. */
  public URI current() {
    List<URI> all = managers.get();
    return asked.updateAndGet(last -> all.contains(last) ? last : all.getFirst());
  }

  /** Turns to the next manager, unless another call has left {@code manager} already. */
  public void leave(URI manager) {
    List<URI> all = managers.get().stream().distinct().toList();
    URI next = all.get((all.indexOf(manager) + 1) % all.size());
    URI _ = asked.updateAndGet(last -> last.equals(manager) ? next : last);
  }

  /** The host of this client, and of the agent that uses it. */
  public Host host() {
    return host;
  }

  /**
   * Calls an operation, and retries until a manager answers. All attempts have the same ID, so the
   * call takes effect once.
   *
   * @throws EcsException if the manager refuses the call, or there is no answer within the time
   *     limit
   */
  public JsonNode call(String operation, Object body) throws InterruptedException {
    String content = MAPPER.writeValueAsString(body);
    String name = host.randomUuid().toString();
    long begun = host.nanoTime();
    Backoff backoff = new Backoff(PAUSE_MIN, PAUSE_MAX, host.random());
    for (int attempt = 1; ; attempt++) {
      URI manager = current();
      HttpRequest.Builder request =
          request(manager, operation, content).header("amz-sdk-invocation-id", name);
      try {
        HttpResponse<String> response = exchange(request);
        if (response.statusCode() == OK) {
          return MAPPER.readTree(response.body());
        } else if (response.statusCode() < SERVER_ERROR) {
          throw Refusals.verbatim(MAPPER.readTree(response.body()));
        }
        logFailure(manager, "status " + response.statusCode() + "; is its store running?");
      } catch (IOException | JacksonException e) {
        failIfUntrusted(manager, e);
        // An answer without JSON is not from the API: the request was too slow, or it is from a
        // proxy.
        logFailure(
            manager,
            e instanceof SSLException ? e.getMessage() + "; check --tls-ca" : e.toString());
      }
      if (limit.isPresent() && host.nanoTime() - begun > limit.get().toNanos()) {
        throw new EcsException(
            EcsException.Kind.SERVER, "%s does not answer; is its store running?", manager);
      }
      leave(manager);
      if (attempt % managers.get().size() == 0) {
        host.sleep(backoff.next());
      }
    }
  }

  /** A person waits for a call with a time limit, and a retry does not change the certificate. */
  private void failIfUntrusted(URI manager, Exception failure) {
    if (limit.isPresent()
        && managers.get().size() == 1
        && Throwables.getCausalChain(failure).stream()
            .anyMatch(CertificateException.class::isInstance)) {
      throw new EcsException(
          EcsException.Kind.SERVER,
          "%s is not trusted (%s); name its authority with AWS_CA_BUNDLE",
          manager,
          failure.getMessage());
    }
  }

  /** A call without a time limit never fails, so only the log can say why it waits. */
  private synchronized void logFailure(URI manager, String cause) {
    Long last = warnedNanos.get(manager);
    boolean isDue =
        limit.isEmpty() && (last == null || host.nanoTime() - last > WARNING_PAUSE.toNanos());
    if (isDue) {
      warnedNanos.put(manager, host.nanoTime());
    }
    (isDue ? LOG.atWarn() : LOG.atDebug())
        .addKeyValue("manager", manager)
        .addKeyValue("cause", cause)
        .log("a manager does not answer; trying again");
  }

  /**
   * Calls an operation, and tries each manager only once. The call may take effect twice if a
   * manager fails meanwhile.
   *
   * @throws EcsException if a manager refuses the call, or none answers
   */
  public <T> T callOrFail(String operation, Object body, Class<T> answer)
      throws InterruptedException {
    String content = MAPPER.writeValueAsString(body);
    List<String> failures = new ArrayList<>();
    String advice = "start one with 'ordinal cloud up', or give --manager";
    List<URI> inTurn = new ArrayList<>(managers.get());
    Collections.rotate(inTurn, -inTurn.indexOf(current()));
    for (URI manager : inTurn) {
      try {
        HttpResponse<String> response = exchange(request(manager, operation, content));
        if (response.statusCode() == OK) {
          T result = MAPPER.readValue(response.body(), answer);
          asked.set(manager);
          return result;
        }
        EcsException refusal =
            Refusals.explained(manager, operation, MAPPER.readTree(response.body()));
        if (!refusal.isOfTheService()) {
          throw refusal;
        }
        failures.add(manager + ": " + refusal.getMessage());
      } catch (SSLHandshakeException untrusted) {
        failures.add(manager + ": " + untrusted.getMessage());
        advice = "name the authority of its certificate with --tls-ca or AWS_CA_BUNDLE";
      } catch (IOException e) {
        failures.add(manager + ": " + Objects.requireNonNullElse(e.getMessage(), "no connection"));
      } catch (JacksonException e) {
        failures.add(manager + ": its answer is not that of a cluster manager");
      }
    }
    throw new EcsException(
        EcsException.Kind.SERVER,
        "no manager answers (%s); %s",
        String.join("; ", failures),
        advice);
  }

  /** Sends {@code json} once to the current manager, and returns its answer with any status. */
  public HttpResponse<String> send(String operation, String json, Duration timeout)
      throws IOException, InterruptedException {
    return exchange(request(current(), operation, json).timeout(timeout));
  }

  /** Opens streams, such as logs, with the same managers and key. */
  public ManagerChannels channels() {
    return new ManagerChannels(http, managers.get(), signer.get());
  }

  /** Prepares a websocket whose handshake is signed for {@code uri}. */
  public WebSocket.Builder webSocket(URI uri) {
    WebSocket.Builder socket = http.newWebSocketBuilder().connectTimeout(PATIENCE);
    signer.get().ifPresent(known -> known.sign(uri, socket::header));
    return socket;
  }

  private HttpRequest.Builder request(URI manager, String operation, String content) {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(manager)
            .version(HttpClient.Version.HTTP_1_1)
            .timeout(LAUNCHES.contains(operation) ? LAUNCH_PATIENCE : PATIENCE)
            .header("Content-Type", "application/x-amz-json-1.1")
            .header("X-Amz-Target", "AmazonEC2ContainerServiceV20141113." + operation)
            .POST(HttpRequest.BodyPublishers.ofString(content));
    signer.get().ifPresent(known -> known.sign(manager, content, request::header));
    return request;
  }

  private HttpResponse<String> exchange(HttpRequest.Builder request)
      throws IOException, InterruptedException {
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }
}
