package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.metadata.MetadataEndpoint;
import dev.ordinal.agent.metadata.ResourceTags;
import dev.ordinal.agent.runtime.DockerRuntime;
import dev.ordinal.agent.runtime.FaultyEngine;
import dev.ordinal.agent.runtime.FaultyEngine.Fault;
import dev.ordinal.agent.runtime.RunningContainer;
import dev.ordinal.agent.testing.SamplePayloads;
import dev.ordinal.common.Host;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.ExecRequest;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.protocol.TerminalSize;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A task is started, stopped and removed while one kind of call to Docker fails or hangs. */
class EngineFaultsIT {
  private static final String RAN = "ran to its end";
  private static final List<String> KINDS =
      List.of(
          "GET /version",
          "GET /info",
          "GET /events",
          "GET /images/*/json",
          "POST /images/create",
          "GET /networks/*",
          "POST /networks/create",
          "GET /volumes",
          "GET /volumes/*",
          "POST /volumes/create",
          "GET /containers/json",
          "GET /containers/*/json",
          "GET /containers/*/logs",
          "GET /containers/*/stats",
          "POST /containers/create",
          "POST /containers/*/start",
          "POST /containers/*/stop",
          "HEAD /containers/*/archive",
          "PUT /containers/*/archive",
          "DELETE /containers/*",
          "DELETE /volumes/*",
          "DELETE /images/*");
  private static final Duration SHORT = Duration.ofSeconds(1);
  private static final Duration PATIENCE = Duration.ofMinutes(4);
  private static final PayloadMessage.OfTask TASK =
      SamplePayloads.task(
          "id",
          """
          {'ipcMode': 'task', 'volumes': [{'name': 'data', 'type': 'docker',
            'dockerVolumeConfiguration': {'scope': 'shared', 'autoprovision': true}},
            {'name': 'files',
             'efsVolumeConfiguration': {'fileSystemId': 'fs-1', 'rootDirectory': '/a'}}]}
          """,
          SamplePayloads.container(
              """
              {'mountPoints': [{'sourceVolume': 'data', 'containerPath': '/data',
                'readOnly': false}, {'sourceVolume': 'files', 'containerPath': '/files'}],
               'config': {'Labels': {'ordinal.network-aliases': 'app'}}}
              """));

  private final Host host = Host.system();
  @AutoClose private final HttpClient http = HttpClient.newHttpClient();

  @AutoClose("shutdownNow")
  private final Workers background = new Workers(host, "background");

  @TempDir private Path folder;

  @Test
  void aTaskMakesOnlyTheseKindsOfCalls() throws Exception {
    try (FaultyEngine engine = new FaultyEngine("none", Fault.FAILS)) {
      assertThat(outcome(engine, Duration.ofMinutes(1))).isEqualTo(RAN);
      assertThat(engine.kinds()).containsExactlyInAnyOrderElementsOf(KINDS);
    }
  }

  @ParameterizedTest
  @EnumSource
  void theTaskRunsOrFailsWithAReasonOrTheInstanceIsImpaired(Fault fault) throws Exception {
    Map<String, Future<String>> outcomes = new TreeMap<>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Stream.concat(KINDS.stream(), Stream.of(FaultyEngine.KILL))
          .forEach(kind -> outcomes.put(kind, threads.submit(() -> outcome(kind, fault))));
    }
    for (var each : outcomes.entrySet()) {
      assertThat(each.getValue().get())
          .as(each.getKey())
          .matches(
              RAN + "|(Cannot\\w+Error|impaired): .*(broken|no answer|no progress|status 500).*");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "POST /containers/*/exec, Docker does not start the command",
    "POST /exec/*/start, does not start the command|no answer",
    "POST /exec/*/resize, exit code 0",
    "GET /exec/*/json, lost the command's exit code"
  })
  void aCommandRunsOrFailsWithAReason(String kind, String expected) throws Exception {
    for (Fault fault : Fault.values()) {
      try (FaultyEngine engine = new FaultyEngine(kind, fault);
          DockerRuntime runtime = engine.runtime(SHORT, folder)) {
        RunningContainer running = start(runtime);
        await()
            .atMost(PATIENCE)
            .untilAsserted(() -> {
              assertThat(execute(running)).containsPattern(expected);
              assertThat(engine.kinds()).contains(kind);
            });
      }
    }
  }

  @Test
  void aContainerThatCannotBeInspectedImpairsNothingAndCanBeStopped() throws Exception {
    String inspect = "GET /containers/*/json";
    try (FaultyEngine engine = new FaultyEngine("none", Fault.FAILS);
        DockerRuntime runtime = engine.runtime(SHORT, folder)) {
      RunningContainer running = start(runtime);
      engine.moveFaultTo(inspect);
      int before = engine.count(inspect);
      var exit = new FutureTask<>(() -> running.awaitExit(_ -> {}));
      background.execute(exit);
      await().atMost(PATIENCE).until(() -> engine.count(inspect) > before + 10);
      await().atMost(PATIENCE).until(runtime::impairment, Optional::isEmpty);

      running.stop();
      assertThat(exit.get().reason()).contains("cannot describe it");
    }
  }

  @Test
  void theExitOfAContainerThatCannotBeInspectedIsNoticed() throws Exception {
    try (FaultyEngine engine = new FaultyEngine("none", Fault.FAILS);
        DockerRuntime runtime = engine.runtime(SHORT, folder)) {
      RunningContainer running = start(runtime);
      engine.moveFaultTo("GET /containers/*/json");
      engine.endContainer();

      assertThat(running.awaitExit(_ -> {}).reason()).contains("cannot describe it");
    }
  }

  @Test
  void aRunningTaskThatCannotBeTakenOverImpairsTheInstance() throws Exception {
    PayloadMessage.OfTask running =
        SamplePayloads.task("id", "{'lastStatus': 'RUNNING'}", SamplePayloads.container("{}"));
    assertThat(running.lastStatus()).isEqualTo(TaskStatus.RUNNING);
    try (FaultyEngine engine = new FaultyEngine("GET /containers/*/json", Fault.FAILS);
        DockerRuntime runtime = engine.runtime(SHORT, folder)) {
      background.execute(
          new FutureTask<>(() -> runtime.sandbox(running).find(running.containers().getFirst())));

      await().atMost(PATIENCE).until(() -> runtime.impairment().orElse("").contains("broken"));
    }
  }

  @Test
  void aTaskAndATrialWaitForARemovalThatIsInProgress() throws Exception {
    try (FaultyEngine engine = new FaultyEngine("none", Fault.FAILS);
        DockerRuntime runtime = engine.runtime(PATIENCE, folder)) {
      engine.beRemovingFor(1);
      runtime.sandbox(TASK).release();
      assertThat(engine.count(FaultyEngine.DELETE)).isEqualTo(2);

      engine.beRemovingFor(1);
      assertThat(runtime.tryStart(Optional.empty())).isEmpty();
      assertThat(engine.count(FaultyEngine.DELETE)).isEqualTo(4);
    }
  }

  @Test
  void aContainerThatCannotBeStoppedIsKilled() throws Exception {
    try (FaultyEngine engine = new FaultyEngine(FaultyEngine.STOP, Fault.FAILS)) {
      assertThat(outcome(engine, PATIENCE)).isEqualTo(RAN);
      assertThat(engine.kinds()).contains(FaultyEngine.KILL);
    }
  }

  @Test
  void aTaskDoesNotEndWhileItsPauseContainerMayHoldTheAddress() throws Exception {
    assertThat(outcome("DELETE /containers/*", Fault.HANGS)).startsWith("impaired");
  }

  @Test
  void containersStayUntilTheVolumesOfTheirTaskAreListed() throws Exception {
    try (FaultyEngine engine = new FaultyEngine("GET /volumes", Fault.FAILS);
        DockerRuntime runtime = engine.runtime(PATIENCE, folder)) {
      runtime.forget(TASK.arn());
      assertThat(engine.kinds()).contains(FaultyEngine.KILL).doesNotContain("DELETE /containers/*");

      engine.moveFaultTo("none");
      runtime.forget(TASK.arn());
      assertThat(engine.kinds()).contains("DELETE /containers/*", "DELETE /volumes/*");
    }
  }

  @ParameterizedTest
  @EnumSource
  void aNetworkThatCannotBeDeletedGivesAReason(Fault fault) throws Exception {
    try (FaultyEngine engine = new FaultyEngine("DELETE /networks/*", fault);
        DockerRuntime runtime = engine.runtime(SHORT, folder)) {
      assertThatIOException()
          .isThrownBy(() -> FaultyEngine.deleteClusterNetwork(runtime))
          .withMessageMatching("Docker cannot change its network .*(broken|no answer).*");
    }
  }

  /** Tries again if a slow machine exceeds the short limit of a call. */
  private static RunningContainer start(DockerRuntime runtime) {
    return await()
        .atMost(PATIENCE)
        .ignoreExceptions()
        .until(() -> runtime.sandbox(TASK).start(TASK.containers().getFirst()), _ -> true);
  }

  private static String execute(RunningContainer running) throws InterruptedException {
    var terminal = new ExecRequest.Terminal("xterm", new TerminalSize(80, 80));
    try {
      var command =
          running.execute(new ExecRequest("default", "id", "main", List.of("sh"), terminal));
      try {
        return "exit code " + command.awaitExit(_ -> {});
      } finally {
        command.kill();
      }
    } catch (IOException failed) {
      return String.valueOf(failed.getMessage());
    }
  }

  /** On a slow machine, a short limit can end the task before it makes the faulty call. */
  private String outcome(String kind, Fault fault) throws Exception {
    for (int seconds : List.of(1, 4, 16)) {
      try (FaultyEngine engine = new FaultyEngine(kind, fault)) {
        String outcome = outcome(engine, Duration.ofSeconds(seconds));
        if (engine.kinds().contains(kind)) {
          return outcome;
        }
      }
    }
    return "never called";
  }

  private String outcome(FaultyEngine engine, Duration callMax) throws Exception {
    Workers threads = new Workers(host, "test");
    ResourceTags tags = new ResourceTags(new ManagerClient(http, List.of()), Optional::empty);
    Path data = Files.createTempDirectory(folder, "agent");
    Files.write(data.resolve("images"), List.of("unused unused", "unused@0"));
    try (DockerRuntime runtime = engine.runtime(callMax, data);
        MetadataEndpoint metadata = new MetadataEndpoint(Optional.empty(), tags)) {
      var site =
          new TaskRun.Site(
              host,
              metadata,
              new StartTrials(host, runtime, threads),
              _ -> Optional.empty(),
              Optional.empty());
      FutureTask<String> life = new FutureTask<>(() -> live(site, runtime));
      threads.execute(life);
      return await()
          .atMost(PATIENCE)
          .pollInterval(Duration.ofMillis(500))
          .until(
              () ->
                  life.isDone()
                      ? Optional.of(life.get())
                      : runtime.impairment().map(cause -> "impaired: " + cause),
              Optional::isPresent)
          .orElseThrow();
    } finally {
      threads.shutdownNow();
    }
  }

  private String live(TaskRun.Site site, DockerRuntime runtime) throws InterruptedException {
    CompletableFuture<Boolean> started = new CompletableFuture<>();
    Outbox outbox =
        new Outbox(
            host,
            reports -> {
              if (reports.get().stream().anyMatch(each -> each.status() == TaskStatus.RUNNING)) {
                started.complete(true);
              }
            });
    TaskRun run = new TaskRun(site, TASK, runtime.sandbox(TASK), outbox);
    var _ = started.thenRun(run::stop);
    run.run();
    var _ = runtime.sandbox(TASK).stats(TASK.containers().getFirst());
    runtime.forget(TASK.arn());
    Housekeeping.clean(() -> runtime.sweep(host.clock().instant()));
    return started.isDone()
        ? RAN
        : String.valueOf(outbox.newest().containers().getFirst().reason());
  }
}
