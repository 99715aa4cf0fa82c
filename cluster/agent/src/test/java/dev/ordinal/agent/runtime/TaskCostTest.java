package dev.ordinal.agent.runtime;

import static dev.ordinal.agent.testing.SamplePayloads.container;
import static dev.ordinal.agent.testing.SamplePayloads.json;
import static dev.ordinal.agent.testing.SamplePayloads.task;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.ordinal.manager.network.Directory;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** The calls and containers of a task, against an engine whose containers exit at once. */
class TaskCostTest {
  private static final String PREFIX = "/v1.41";
  private static final String MAIN = "ecs-site-1-main-id";
  private static final String AWSVPC =
      """
      {'networkMode': 'awsvpc', 'ordinalLaunch': {'cluster': 'default', 'launchType': 'EC2',
        'enableExecuteCommand': false,
        'provisions': {'address': '10.200.8.2', 'fileSystems': {}, 'digests': {}}}}
      """;
  private static final String EXITED =
      """
      {'Created': '1970-01-01T00:00:00Z', 'State': {'Running': false, 'ExitCode': 0,
        'StartedAt': '1970-01-01T00:00:00Z', 'FinishedAt': '1970-01-01T01:00:00Z'}}
      """;

  private final List<String> calls = new CopyOnWriteArrayList<>();

  /** By name, which is also their ID. */
  private final Map<String, JsonNode> containers = new ConcurrentHashMap<>();

  @TempDir private Path folder;
  private HttpServer server;
  private DockerRuntime runtime;

  @BeforeEach
  void start() throws Exception {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/version", call -> answer(call, 200, json("{'ApiVersion': '1.41'}")));
    server.createContext(PREFIX, this::serve);
    server.start();
    // The client library prefers this property to the variable.
    System.setProperty("DOCKER_HOST", "tcp://127.0.0.1:" + server.getAddress().getPort());
    try {
      runtime = new DockerRuntime(Optional.empty(), Duration.ZERO, ImagePull.NEVER, folder);
    } finally {
      System.clearProperty("DOCKER_HOST");
    }
    JsonNode _ = runtime.info();
    calls.clear();
  }

  @AfterEach
  void stop() {
    runtime.close();
    server.stop(0);
  }

  private void serve(HttpExchange call) throws IOException {
    String path = call.getRequestURI().getPath().substring(PREFIX.length());
    calls.add(
        call.getRequestMethod()
            + " "
            + path.replace(MAIN, "main").replaceFirst("networks/.*", "networks/own"));
    if (path.equals("/containers/create")) {
      create(call);
    } else if (path.matches("/containers/.+/json")) {
      JsonNode found = containers.get(path.split("/", -1)[2]);
      answer(call, found == null ? 404 : 200, Objects.requireNonNullElse(found, json("{}")));
    } else if (path.equals("/events")) {
      answer(call, 200, json("{'Action': 'die', 'Actor': {'ID': '%s'}}".formatted(MAIN)));
    } else {
      answer(
          call,
          200,
          path.endsWith("/logs")
              ? ""
              : json("{'Id': 'one', 'SystemTime': '1970-01-02T00:00:00Z'}"));
    }
  }

  private void create(HttpExchange call) throws IOException {
    String name = call.getRequestURI().getQuery().substring("name=".length());
    ObjectNode made =
        json(new String(call.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
    made.setAll(json(EXITED))
        .put("Id", name)
        .putObject("NetworkSettings")
        .set("Networks", made.withObject("/NetworkingConfig/EndpointsConfig"));
    answer(call, containers.putIfAbsent(name, made) == null ? 201 : 409, "{}");
  }

  private static void answer(HttpExchange call, int status, Object body) throws IOException {
    try (call) {
      call.sendResponseHeaders(status, 0);
      call.getResponseBody().write(body.toString().getBytes(StandardCharsets.UTF_8));
    }
  }

  private RunningContainer run(PayloadMessage.OfTask task) throws Exception {
    PayloadMessage.OfContainer main = task.containers().getFirst();
    TaskSandbox sandbox = runtime.sandbox(task);
    assertThat(sandbox.find(main)).isEmpty();
    assertThat(sandbox.pull(main)).isEmpty();
    RunningContainer running = sandbox.start(main);
    var _ = running.awaitExit(_ -> {});
    sandbox.release();
    return running;
  }

  @ParameterizedTest
  @ValueSource(strings = {"{}", AWSVPC})
  void aShortTaskTakesOnlyTheseCalls(String fields) throws Exception {
    PayloadMessage.OfTask task = task("id", fields, container("{}"));
    var _ = run(task);
    runtime.forget(task.arn());

    assertThat(calls)
        .containsExactlyInAnyOrder(
            "GET /containers/main/json",
            "GET /images/any/json",
            "GET /networks/own",
            "POST /containers/create",
            "POST /containers/main/start",
            "GET /containers/main/json",
            "GET /images/any/json",
            "GET /info", // Only a remote engine is asked for its time.
            "GET /events",
            "GET /containers/main/logs",
            "DELETE /containers/main");
  }

  @Test
  void aLoneContainerOwnsItsNetworkAlsoForAnAgentThatLacksItsAddress() throws Exception {
    RunningContainer first =
        run(task("id", AWSVPC, container("{'hostConfig': {'ExtraHosts': ['db:10.0.0.1']}}")));
    PayloadMessage.OfTask bare = task("id", "{'networkMode': 'awsvpc'}", container("{}"));

    assertThat(containers.values())
        .extracting(each -> each.at("/HostConfig/ExtraHosts").size())
        .containsExactly(1);
    assertThat(first.start().toString()).contains("10.200.8.2");
    assertThat(runtime.sandbox(bare).find(bare.containers().getFirst()).orElseThrow().start())
        .isEqualTo(first.start());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{'restartPolicy': {'enabled': true, 'restartAttemptPeriod': 0}}",
        "{'portMappings': [{'containerPort': 80, 'hostPort': 0}]}",
        "{'environment': {'ORDINAL_MAIN_TASK': 'id'}}"
      })
  void restartsPortsAndGangsNeedAPauseContainer(String fields) throws Exception {
    var _ = run(task("id", AWSVPC, container(fields)));

    assertThat(containers).containsOnlyKeys(MAIN, "ecs-site-1-ordinal.pause-id");
    assertThat(calls).contains("DELETE /containers/ecs-site-1-ordinal.pause-id");
  }

  @Test
  void onlyANewNetworkOrDirectoryCostsAStartTheProcessesOfAnAudit() {
    AuditedNetworks checked = new AuditedNetworks();
    Optional<Directory> directory = Optional.of(Directory.EMPTY);
    checked.audited("old");
    assertThat(checked.covers(Optional.of("old"), directory)).isFalse();

    checked.applied(Directory.EMPTY);
    assertThat(checked.covers(Optional.of("old"), directory)).isTrue();
    assertThat(checked.covers(Optional.of("new"), directory)).isFalse();
    assertThat(checked.covers(Optional.empty(), directory)).isFalse();
  }
}
