package dev.ordinal.agent.runtime;

import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordinal.agent.output.OutputStore;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;

/** Serves Docker's API for one task, whose container is named main. One kind of call goes wrong. */
public final class FaultyEngine implements AutoCloseable {
  private static final String STOP = "POST /containers/*/stop";

  private final Set<String> kinds = new ConcurrentSkipListSet<>();
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
  private final String faulty;
  private final Fault fault;
  private boolean hasStarted;
  private boolean hasStopped;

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

  /** The kinds of calls that it has received. */
  public Set<String> kinds() {
    return kinds;
  }

  private void serve(HttpExchange call) throws IOException {
    String path = call.getRequestURI().getPath().replace("/v1.41", "");
    String kind =
        call.getRequestMethod()
            + " "
            + path.replaceFirst("^/images/.+/json", "/images/*/json")
                .replaceFirst("^(/\\w+)/(?!create|json)[^/]+", "$1/*");
    // A stop has no outcome but to be repeated, so only the first one goes wrong.
    boolean isSpared = !kinds.add(kind) && kind.equals(STOP);
    if (!kind.equals(faulty) || isSpared) {
      Optional<String> body = perform(kind, path.contains("-main-"));
      answer(call, body.isPresent() ? 200 : 404, body.orElse("{}"));
    } else if (fault == Fault.FAILS) {
      answer(call, 500, "{'message': 'broken'}");
    }
  }

  private Optional<String> perform(String kind, boolean isOfMain) {
    hasStarted |= isOfMain && kind.endsWith("/start");
    hasStopped |= kind.equals(STOP);
    return switch (kind) {
      case "GET /version" -> Optional.of("{'ApiVersion': '1.41'}");
      case "GET /info" ->
          Optional.of("{'Architecture': 'x86_64', 'SystemTime': '1970-01-02T00:00:00Z'}");
      case "GET /containers/*/json" ->
          Optional.of(container(!isOfMain || !hasStopped)).filter(_ -> hasStarted);
      case "GET /containers/json" -> Optional.of("[]");
      case "GET /containers/*/logs", "GET /events" -> Optional.of("");
      case "GET /networks/*", "GET /volumes/*", "GET /containers/*/stats" -> Optional.empty();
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
      call.sendResponseHeaders(status, 0);
      call.getResponseBody().write(body.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
