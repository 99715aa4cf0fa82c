package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.metadata.MetadataEndpoint;
import dev.ordinal.agent.metadata.ResourceTags;
import dev.ordinal.agent.runtime.DockerRuntime;
import dev.ordinal.agent.runtime.FaultyEngine;
import dev.ordinal.agent.runtime.FaultyEngine.Fault;
import dev.ordinal.agent.testing.SamplePayloads;
import dev.ordinal.common.Host;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.protocol.PayloadMessage;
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
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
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
          "DELETE /containers/*");
  private static final PayloadMessage.OfTask TASK =
      SamplePayloads.task(
          "id",
          """
          {'ipcMode': 'task', 'volumes': [{'name': 'data', 'type': 'docker',
            'dockerVolumeConfiguration': {'scope': 'shared', 'autoprovision': true}}]}
          """,
          SamplePayloads.container(
              """
              {'mountPoints': [{'sourceVolume': 'data', 'containerPath': '/data',
                'readOnly': false}],
               'config': {'Labels': {'ordinal.network-aliases': 'app'}}}
              """));

  private final Host host = Host.system();
  @AutoClose private final HttpClient http = HttpClient.newHttpClient();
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
      KINDS.forEach(kind -> outcomes.put(kind, threads.submit(() -> outcome(kind, fault))));
    }
    for (var each : outcomes.entrySet()) {
      assertThat(each.getValue().get())
          .as(each.getKey())
          .matches(RAN + "|(Cannot\\w+Error|impaired): .*(broken|no answer|no progress).*");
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
    try (DockerRuntime runtime =
            engine.runtime(callMax, Files.createTempDirectory(folder, "agent"));
        MetadataEndpoint metadata = new MetadataEndpoint(Optional.empty(), tags)) {
      var site =
          new TaskRun.Site(
              host,
              metadata,
              new StartTrials(host, runtime, threads),
              _ -> Optional.empty(),
              new GpuLoad());
      FutureTask<String> life = new FutureTask<>(() -> live(site, runtime));
      threads.execute(life);
      return await()
          .atMost(Duration.ofMinutes(4))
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
    return started.isDone()
        ? RAN
        : String.valueOf(outbox.newest().containers().getFirst().reason());
  }
}
