package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.output.OutputLimits;
import dev.ordinal.agent.output.OutputStore;
import dev.ordinal.agent.runtime.ContainerLifetime;
import dev.ordinal.agent.runtime.SimulatedRuntime;
import dev.ordinal.agent.testing.LoggingCluster;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.channel.ChannelRequest;
import dev.ordinal.manager.channel.ChannelSocket;
import dev.ordinal.manager.channel.ManagerChannels;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.logs.LogEntry;
import dev.ordinal.manager.logs.LogQuery;
import dev.ordinal.manager.logs.LogReader;
import dev.ordinal.manager.output.LogRequest;
import dev.ordinal.manager.program.Signer;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.FakeInstance;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Output on its way from a process through two managers. */
@Timeout(180)
class LogsIT {
  @TempDir private static Path folder;
  private static LoggingCluster cluster;

  @BeforeAll
  static void start() throws InterruptedException {
    cluster = new LoggingCluster(folder);
  }

  @AfterAll
  static void close() {
    cluster.close();
  }

  private static String run(String family, String script) throws IOException {
    cluster.define(family, script);
    return cluster.run(family);
  }

  private static LogQuery of(String target) {
    return LogQuery.of("default", target);
  }

  private static String next(LogReader reader) throws Exception {
    return reader.next().orElseThrow().text();
  }

  private static String metrics(URI manager) throws Exception {
    HttpRequest request = HttpRequest.newBuilder(manager.resolve("/metrics")).build();
    return cluster.http().send(request).body();
  }

  @Test
  void aStoppedTaskHasItsBytesUnchangedAndItsStreamsApart() throws Exception {
    String task = run("bytes", "printf '\\033[2J\\377\\000\\r\\nend'; echo oops >&2; exit 3");
    assertThat(cluster.read(of(cluster.awaitStopped(task))))
        .containsExactlyInAnyOrder("STDOUT \033[2J\377\000\r\n", "STDOUT end", "STDERR oops\n");
  }

  @Test
  void aProgramGetsTheOutputOfMoreContainersThanAreReadAtOnce() throws Exception {
    cluster.define("many", "echo done");
    for (int round = 0; round < 11; round++) {
      IntStream.range(0, 10)
          .mapToObj(_ -> cluster.run("many"))
          .toList()
          .forEach(cluster::awaitStopped);
    }
    ManagerChannels managers =
        new ManagerChannels(cluster.http().client(), List.of(cluster.endpoint()), Optional.empty());

    LogReader whole = new LogReader(managers.open(LogQuery.KIND, new LogRequest(of("many"), true)));
    assertThat(LoggingCluster.all(whole)).hasSize(110).containsOnly("STDOUT done\n");
    assertThat(cluster.read(of("many"))).hasSize(101).first().asString().contains("100 running");
  }

  @Test
  void theUseOfATaskReachesCallersMetricsAndTheSchedulersOfAnotherManager() throws Exception {
    String task = run("busy", "while sleep 0.02; do :; done");
    ManagerChannels managers =
        new ManagerChannels(cluster.http().client(), List.of(cluster.endpoint()), Optional.empty());
    TaskUsage.Query query = new TaskUsage.Query("default", List.of(task, "unknown"));
    try {
      await()
          .untilAsserted(() ->
              assertThat(TaskUsage.ask(managers, query).values())
                  .singleElement()
                  .matches(used -> used.cpu() > 0 && used.memoryBytes() > 0));
      await()
          .untilAsserted(() ->
              assertThat(metrics(LoggingCluster.uri(cluster.manager().port())))
                  .contains(
                      "ordinal_tasks_memory_used_bytes{cluster=\"default\"",
                      "ordinal_share_tasks_cpu_used_cores{",
                      "ordinal_instance_tasks_measured{"));
      EcsClient other = new EcsClient(cluster.endpoint().getPort());
      await()
          .atMost(Duration.ofMinutes(5))
          .pollInterval(Duration.ofSeconds(1))
          .until(() ->
              other
                      .call("GetSchedulerState", "{'scheduler': 'mine'}")
                      .at("/instanceUse/0/memory")
                      .asInt(0)
                  > 0);
    } finally {
      cluster.ecs().call("StopTask", "{'task': '%s'}".formatted(task));
    }
  }

  @Test
  void aQuerySelectsLines() throws Exception {
    String task = cluster.awaitStopped(run("count", "seq 3"));
    assertThat(cluster.read(of(task).withTail(2).withContainer("main")))
        .containsExactly("STDOUT 2\n", "STDOUT 3\n");
    assertThat(cluster.read(of(task).withTail(0).following())).isEmpty();
    assertThat(cluster.read(of(task).withSince(Instant.now().plusSeconds(60)))).isEmpty();
    assertThatThrownBy(() -> cluster.read(of(task).withContainer("db")))
        .hasMessageEndingWith("has no container 'db', only main.");
    assertThatThrownBy(() -> cluster.read(of("nothing"))).hasMessageContaining("no service, job");
  }

  @Test
  void followingATaskShowsEachLineOnceAndEndsWithIt() throws Exception {
    Path go = folder.resolve("go");
    String script = "printf ready; until [ -e '%s' ]; do sleep 0.05; done; seq 20000".formatted(go);
    LogReader reader = cluster.open(of(run("waits", script)).following());
    assertThat(next(reader)).isEqualTo("ready");
    Files.createFile(go);
    assertThat(LoggingCluster.all(reader))
        .isEqualTo(IntStream.rangeClosed(1, 20_000).mapToObj(i -> "STDOUT " + i + "\n").toList());
  }

  @Test
  void followingAGroupPicksUpItsNewTasks() throws Exception {
    String first = cluster.awaitStopped(run("crash", "echo clue; exit 1"));
    try (LogReader reader = cluster.open(of("crash").following())) {
      assertThat(reader.next().orElseThrow().task()).isEqualTo(first);
      String second = cluster.run("crash");
      LogEntry entry = reader.next().orElseThrow();
      assertThat(entry.task() + " " + entry.text()).isEqualTo(second + " clue");
    }
  }

  @Test
  void aFloodThatNobodyReadsDelaysNoOtherTaskAndIsTold() throws Exception {
    String task = run("flood", "head -c 30000000 /dev/zero; exec sleep 600");
    try (LogReader stalled = cluster.open(of(task).following())) {
      assertThat(stalled.next()).isPresent();
      String other = cluster.awaitStopped(run("beside", "echo fine"));
      assertThat(cluster.read(of(other))).containsExactly("STDOUT fine\n");
      assertThat(metrics(cluster.endpoint())).doesNotContain("ordinal_manager_channels 0");
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() ->
              assertThat(cluster.read(of(task))).first().asString().contains("were dropped here"));
      cluster.ecs().call("StopTask", "{'task': '%s'}".formatted(task));
      cluster.awaitStopped(task);
    }
    await()
        .untilAsserted(() ->
            assertThat(metrics(LoggingCluster.uri(cluster.manager().port())))
                .contains("ordinal_manager_channels 0", "ordinal_manager_agent_channels 0"));
  }

  @Test
  void anAgentThatIsAwayIsNamedAndItsSuccessorHasTheOutput() throws Exception {
    String task = run("lasts", "echo before; exec sleep 600");
    String ended = cluster.awaitStopped(run("ended", "echo old"));
    LogReader reader = cluster.open(of(task).following());
    assertThat(next(reader)).isEqualTo("before");
    cluster.stopAgent();
    assertThatThrownBy(() -> cluster.read(of(ended))).hasMessageContaining("is not connected");
    cluster.startAgent();
    assertThat(LoggingCluster.all(reader)).allMatch(line -> line.startsWith("NOTICE"));
    assertThat(cluster.read(of(task))).containsExactly("STDOUT before\n");
    assertThat(cluster.read(of(ended))).containsExactly("STDOUT old\n");
  }

  @Test
  void outputThatLacksAContainerEndsWithAFailure() throws Exception {
    cluster.ecs().call("CreateCluster", "{'clusterName': 'partly'}");
    SimulatedRuntime runtime = new SimulatedRuntime(ContainerLifetime.lasting(Duration.ZERO));
    try (Agent _ = cluster.ready("partly", runtime, Optional.empty());
        FakeInstance _ = new FakeInstance(cluster.manager().port(), "partly", "")) {
      definePlain();
      cluster
          .ecs()
          .call(
              "RunTask",
              """
              {'cluster': 'partly', 'taskDefinition': 'plain', 'group': 'job:both', 'count': 2,
               'placementConstraints': [{'type': 'distinctInstance'}]}
              """);
      assertThatThrownBy(() -> cluster.read(LogQuery.of("partly", "both")))
          .hasMessageContaining("1 of 2 containers");
    }
  }

  @Test
  void followingATaskThatWaitsForRoomShowsItsOutputLater() throws Exception {
    cluster.define("late", "echo here");
    String task =
        cluster
            .ecs()
            .run(
                """
                {'taskDefinition': 'late', 'launchType': 'FARGATE',
                 'placementConstraints':
                   [{'type': 'memberOf', 'expression': 'attribute:go exists'}]}
                """);
    LogReader reader = cluster.open(of(task).following());
    assertThat(next(reader)).contains("waits for capacity");
    String instance =
        cluster
            .ecs()
            .call("ListContainerInstances", "{}")
            .at("/containerInstanceArns/0")
            .asString();
    cluster
        .ecs()
        .call(
            "PutAttributes",
            "{'attributes': [{'name': 'go', 'targetId': '%s'}]}".formatted(instance));
    assertThat(LoggingCluster.all(reader)).contains("STDOUT here\n");
  }

  @Test
  void anAgentWithoutLogsIsNamed() {
    cluster.ecs().call("CreateCluster", "{'clusterName': 'old'}");
    try (FakeInstance _ = new FakeInstance(cluster.manager().port(), "old", "")) {
      assertThatThrownBy(() -> cluster.read(LogQuery.of("old", runPlain("old"))))
          .hasMessageContaining("serves no logs");
    }
  }

  private static void definePlain() {
    String container = "{'name': 'web', 'image': 'nginx', 'memory': 8}";
    cluster
        .ecs()
        .call(
            "RegisterTaskDefinition",
            "{'family': 'plain', 'containerDefinitions': [%s]}".formatted(container));
  }

  private static String runPlain(String name) {
    definePlain();
    return cluster.ecs().run("{'cluster': '%s', 'taskDefinition': 'plain'}".formatted(name));
  }

  @Test
  void aSimulatedContainerHasAFewLines() throws Exception {
    cluster.ecs().call("CreateCluster", "{'clusterName': 'sim'}");
    SimulatedRuntime runtime = new SimulatedRuntime(ContainerLifetime.lasting(Duration.ZERO));
    try (Agent _ = cluster.ready("sim", runtime, Optional.empty())) {
      LogQuery query = LogQuery.of("sim", runPlain("sim"));
      assertThat(cluster.read(query.following()))
          .containsExactly(
              "STDOUT starting nginx (simulated)\n",
              "STDOUT web is ready\n",
              "STDOUT exiting with code 0\n");
      assertThat(cluster.read(query.withTail(1))).containsExactly("STDOUT exiting with code 0\n");
    }
  }

  @Test
  void outputStaysExactlyAsLongAsItsTaskIsDescribed() throws Exception {
    String described = cluster.awaitStopped(run("kept", "true"));
    OutputStore store = new OutputStore(folder.resolve("swept"), OutputLimits.DEFAULT);
    for (String task : List.of(described, "forgotten")) {
      store.startCopier(task, "main", _ -> {}).join();
    }
    new OutputRetention(OutputRetention.Describer.of(cluster.calls(), "no-such-cluster"), store)
        .sweep();
    assertThat(store.tasks()).hasSize(2);
    new OutputRetention(OutputRetention.Describer.of(cluster.calls(), "default"), store).sweep();
    assertThat(store.folder().toFile().list()).containsExactly(described);
  }

  @Test
  void aManagerWithKeysAsksForASignature() throws Exception {
    LogQuery query = of(cluster.awaitStopped(run("signed", "echo private")));
    try (Manager strict = cluster.manager().another(Map.of("reader", "a"))) {
      assertThat(read(strict, query, new Signer("reader", "a", "r"))).contains("STDOUT private\n");
      assertThatThrownBy(() -> read(strict, query, new Signer("guest", "b", "r")))
          .hasMessageContaining("token included in the request is invalid");
      assertThatThrownBy(() -> read(strict, query, new Signer("reader", "b", "r")))
          .hasMessageContaining("signature");
    }
  }

  private static List<String> read(Manager manager, LogQuery query, Signer signer)
      throws Exception {
    List<URI> managers = List.of(LoggingCluster.uri(manager.port()));
    return LoggingCluster.all(
        LogReader.open(
            new ManagerChannels(cluster.http().client(), managers, Optional.of(signer)), query));
  }

  @ParameterizedTest
  @CsvSource({
    "/channels?request=x, Origin, A web page cannot",
    "/channels/relay?request=x, x-ordinal-manager, not signed by a manager",
    "/channels?request=x, x-other, the one that its URL names"
  })
  void aForeignRequestIsRefused(String path, String header, String reason) {
    WebSocket.Builder socket =
        cluster.http().client().newWebSocketBuilder().header(header, "http://site");
    byte[] request = ChannelRequest.of(LogQuery.KIND, of("any")).toBytes();
    assertThatThrownBy(
            () -> ChannelSocket.open(socket, cluster.endpoint().resolve(path), request).receive())
        .hasMessageContaining(reason);
  }

  @Test
  void aComposeProjectIsFoundByItsName() throws Exception {
    cluster.define("project", "echo composed");
    String arn = cluster.ecs().run("{'taskDefinition': 'project', 'group': 'task:project'}");
    cluster.awaitStopped(arn);
    assertThat(cluster.read(of("project"))).containsExactly("STDOUT composed\n");
  }
}
