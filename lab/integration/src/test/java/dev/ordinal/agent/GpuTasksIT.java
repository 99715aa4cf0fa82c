package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.manager.ClusterMain;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A real agent and real processes on a machine whose {@code nvidia-smi} is a script. */
class GpuTasksIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** The file {@code state} replaces its answers, and {@code apps} lists the GPU's processes. */
  private static final String SMI =
      """
      #!/bin/sh
      cd "$(dirname "$0")"
      [ -f state ] && exec sh ./state
      case $1 in
        --query-gpu=*)
          echo "0, GPU-a0, 143771, 0, 100, Default, Disabled, None, No, No, No, 0, NVIDIA H200" ;;
        --query-compute-apps=*) cat apps ;;
      esac
      """;

  private final HttpClient http = HttpClient.newHttpClient();
  @TempDir private Path folder;
  private TestManager manager;
  private EcsClient ecs;
  private Agent agent;

  @BeforeEach
  void start() throws Exception {
    assertThat(Files.writeString(folder.resolve("nvidia-smi"), SMI).toFile().setExecutable(true))
        .isTrue();
    Files.writeString(folder.resolve("apps"), "");
    manager = TestManager.start(folder.resolve("store"));
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    startAgent();
  }

  private String url() {
    return "http://127.0.0.1:" + manager.port();
  }

  private void startAgent() throws InterruptedException {
    Identity identity = new Identity(Optional.of(folder.resolve("instance")));
    Agent.Machine machine =
        GpuDiscovery.equip(
            new Agent.Machine("default", 4_096, 4_096, List.of()),
            List.of("all"),
            identity,
            new NvidiaSmi(folder.toString(), PATIENCE));
    agent =
        new Agent(
            new ManagerClient(http, List.of(URI.create(url()))),
            machine,
            new ProcessRuntime(folder.resolve("tasks"), PATIENCE).asStandIn(),
            identity);
    agent.start();
    assertThat(agent.awaitReady(PATIENCE)).isTrue();
  }

  @AfterEach
  void stop() {
    agent.close();
    manager.close();
    http.shutdownNow();
  }

  private static void until(Callable<Boolean> condition) {
    await().atMost(PATIENCE).pollInterval(Duration.ofMillis(500)).until(condition);
  }

  private void loseGpu() throws IOException {
    Files.move(
        Files.writeString(folder.resolve("next"), "echo No devices were found; exit 6"),
        folder.resolve("state"),
        StandardCopyOption.ATOMIC_MOVE);
  }

  /** The script runs in the folder of {@code nvidia-smi}. */
  private String run(String gpus, String script) {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'train', 'containerDefinitions': [{'name': 'c', 'image': 'any', 'memory': 64,
          'workingDirectory': '%s', 'command': ['sh', '-c', '%s'],
          'resourceRequirements': [{'type': 'GPU', 'value': '%s'}]}]}
        """
            .formatted(folder, script, gpus));
    String task = ecs.run("{'taskDefinition': 'train'}");
    until(() -> describe(task).has("startedAt"));
    return task;
  }

  private JsonNode describe(String task) {
    return ecs.call("DescribeTasks", "{'tasks': ['%s']}".formatted(task)).at("/tasks/0");
  }

  private JsonNode awaitEnd(String task) {
    until(() -> describe(task).path("lastStatus").asString().equals("STOPPED"));
    return describe(task);
  }

  private Optional<String> used(String task, String what) {
    return awaitEnd(task)
        .path("attributes")
        .valueStream()
        .filter(each -> each.path("name").asString().equals("ordinal.used." + what))
        .map(each -> each.path("value").asString())
        .findAny();
  }

  private String cluster(String words) {
    StringWriter said = new StringWriter();
    PrintWriter both = new PrintWriter(said);
    int code =
        ClusterMain.line()
            .setOut(both)
            .setErr(both)
            .execute((words + " --manager " + url()).split(" ", -1));
    assertThat(code).as(said.toString()).isZero();
    return said.toString().replaceAll(" +", " ");
  }

  @Test
  void tasksThatShareAGpuHaveTheirOwnFiguresAndNotThoseOfOthers() throws IOException {
    Files.writeString(
        folder.resolve("apps"), "GPU-a0, %d, 2600%n".formatted(ProcessHandle.current().pid()));
    String wait = "; until [ -f end ]; do sleep 1; done";
    String idle = run("0.25", "env >variables" + wait);
    String large = run("0.25", "echo GPU-a0, $$, 1000 >>apps" + wait);
    String withWorker = run("0.25", "sleep 600 & echo GPU-a0, $!, 300 >>apps" + wait);

    until(() -> cluster("tasks").split("MiB of GPU memory|0 GPUs busy", -1).length == 4);
    assertThat(cluster("instances")).contains(" 0.25/1 NVIDIA-H200 (143771 MiB)");
    assertThat(cluster("instances --json")).contains("\"count\":1", "\"memory\":143771");
    Files.createFile(folder.resolve("end"));

    assertThat(used(large, "peak-gpu-memory")).contains("1000");
    assertThat(used(withWorker, "peak-gpu-memory")).contains("300");
    assertThat(used(idle, "peak-gpu-memory")).isEmpty();
    assertThat(used(idle, "mean-gpu-milli")).contains("0");
    assertThat(Files.readAllLines(folder.resolve("variables")))
        .contains("CUDA_VISIBLE_DEVICES=0", "XLA_PYTHON_CLIENT_MEM_FRACTION=0.225");
  }

  @Test
  void aTaskThatHangsOnALostGpuIsStoppedAsItsVictim() throws IOException {
    String task = run("1", "trap exit TERM; sleep 600 & wait");
    loseGpu();
    assertThat(awaitEnd(task).at("/containers/0/reason").asString())
        .contains("No devices were found")
        .endsWith("[fault of GPU GPU-a0]");
  }

  @Test
  void aRestartedAgentOffersItsOnlyGpuWhenTheDriverListsItAgain() throws Exception {
    agent.close();
    loseGpu();
    startAgent();
    until(() -> cluster("instances").contains("is in quarantine until it recovers"));
    assertThat(cluster("instances")).contains(" 0/1 NVIDIA-H200 (143771 MiB)");

    Files.delete(folder.resolve("state"));
    until(() -> cluster("instances").contains(" 1/1 "));
  }
}
