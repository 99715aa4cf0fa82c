package dev.ordinal.agent.runtime;

import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.google.common.collect.ConcurrentHashMultiset;
import com.google.common.collect.Multiset;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordinal.agent.output.OutputStore;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** Serves Docker's API for one task, whose container is named main. One kind of call goes wrong. */
public final class FaultyEngine implements AutoCloseable {
  public static final String STOP = "POST /containers/*/stop";
  public static final String DELETE = "DELETE /containers/*";
  public static final String KILL = "POST /containers/*/kill";

  private final Multiset<String> kinds = ConcurrentHashMultiset.create();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private volatile String faulty;
  private final Fault fault;
  private boolean hasStarted;
  private volatile boolean hasStopped;
  private final AtomicInteger busyDeletes = new AtomicInteger();

  /** What happens to each call of the faulty kind. */
  public enum Fault {
    FAILS,
    HANGS
  }

  public FaultyEngine(String faulty, Fault fault) throws IOException {
    this.faulty = faulty;
    this.fault = fault;
    server.createContext("/", this::serve);
    server.start();
  }

  public DockerRuntime runtime(Duration callMax, Path folder) {
    var config =
        new DefaultDockerClientConfig.Builder()
            .withDockerHost("tcp://127.0.0.1:" + server.getAddress().getPort())
            .build();
    var options =
        new DockerRuntime.Options(
            Optional.empty(), Duration.ZERO, ImagePull.ALWAYS, false, callMax);
    return new DockerRuntime(new Engine(config, callMax), options, folder, OutputStore.in(folder));
  }

  /** Makes the only kind of call that neither a task nor a command makes. */
  public static void deleteClusterNetwork(DockerRuntime runtime)
      throws IOException, InterruptedException {
    new DockerNetworkHost(runtime).removeBridge();
  }

  /** The kinds of calls that it has received. */
  public Set<String> kinds() {
    return kinds.elementSet();
  }

  public int count(String kind) {
    return kinds.count(kind);
  }

  public void moveFaultTo(String kind) {
    faulty = kind;
  }

  /** Lets the container exit by itself. */
  public void endContainer() {
    hasStopped = true;
  }

  /** Answers the next deletions of containers as Docker does while a removal is in progress. */
  public void beRemovingFor(int calls) {
    busyDeletes.set(calls);
  }

  private void serve(HttpExchange call) throws IOException {
    String path = call.getRequestURI().getPath().replace("/v1.41", "");
    String kind =
        call.getRequestMethod()
            + " "
            + path.replaceFirst("^/images/.+/json", "/images/*/json")
                .replaceFirst("^(/\\w+)/(?!create|json)[^/]+", "$1/*");
    kinds.add(kind);
    // Only a stop that goes wrong leads to a kill.
    boolean isFaulty = kind.equals(faulty) || (kind.equals(STOP) && faulty.equals(KILL));
    boolean asksById = String.valueOf(call.getRequestURI().getQuery()).contains("{\"id\"");
    if (kind.equals(DELETE) && busyDeletes.getAndDecrement() > 0) {
      answer(call, 409, "{'message': 'removal is already in progress'}");
    } else if (asksById && hasStopped) {
      answer(call, 200, "[]");
    } else if (!isFaulty) {
      Optional<String> body = perform(kind, path);
      answer(call, body.isPresent() ? 200 : 404, body.orElse("{}"));
    } else if (fault == Fault.FAILS) {
      answer(call, 500, "{'message': 'broken'}");
    }
  }

  private Optional<String> perform(String kind, String path) {
    boolean isOfMain = path.contains("-main-");
    hasStarted |= isOfMain && kind.endsWith("/start");
    hasStopped |= kind.equals(STOP) || kind.equals(KILL);
    return switch (kind) {
      case "GET /version" -> Optional.of("{'ApiVersion': '1.41'}");
      case "GET /info" ->
          Optional.of("{'Architecture': 'x86_64', 'SystemTime': '1970-01-02T00:00:00Z'}");
      case "GET /containers/*/json" ->
          Optional.of(container(!isOfMain || !hasStopped)).filter(_ -> hasStarted);
      case "GET /containers/json" -> Optional.of("[{'Id': 'ecs-main-id'}]");
      case "GET /volumes" -> Optional.of("{'Volumes': [{'Name': 'ecs-scratch-id'}]}");
      case "GET /volumes/*" ->
          Optional.of("{'Mountpoint': '/files'}").filter(_ -> path.contains("efs-"));
      case "GET /exec/*/json" -> Optional.of("{'ExitCode': 0}");
      case "GET /containers/*/logs", "GET /events" -> Optional.of("");
      case "GET /networks/*" ->
          Optional.of("{}").filter(_ -> path.endsWith(DockerNetworkHost.NETWORK));
      case "HEAD /containers/*/archive", "GET /containers/*/stats" -> Optional.empty();
      default -> Optional.of("{'Id': 'one', 'Driver': 'local'}");
    };
  }

  private static String container(boolean isRunning) {
    return """
    {'Id': 'ecs-main-id', 'Image': 'any', 'Created': '1970-01-01T00:00:00Z',
     'State': {'Running': %s, 'ExitCode': 0,
      'StartedAt': '1970-01-01T00:00:00Z', 'FinishedAt': '1970-01-01T01:00:00Z'}}
    """
        .formatted(isRunning);
  }

  private static void answer(HttpExchange call, int status, String body) throws IOException {
    try (call) {
      call.getResponseHeaders().set("Connection", "close"); // That ends the output of a command.
      call.getRequestBody().transferTo(OutputStream.nullOutputStream());
      if (call.getRequestMethod().equals("HEAD")) {
        call.sendResponseHeaders(status, -1);
        return;
      }
      call.sendResponseHeaders(status, 0);
      call.getResponseBody().write(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
