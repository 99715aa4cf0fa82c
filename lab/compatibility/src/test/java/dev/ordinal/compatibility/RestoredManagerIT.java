package dev.ordinal.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.Agent;
import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.backup.BackupMain;
import dev.ordinal.local.Ports;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.server.testing.TestCluster;
import dev.ordinal.testbed.Http;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** What docs/operate/backup.md says about a cluster whose store is restored under its agents. */
@Tag("backup")
class RestoredManagerIT {
  private static final String CLUSTER = "default";
  private static final String EARLY = "3601";
  private static final String LATE = "3602";

  @TempDir private Path folder;

  private final int port = Ports.free(1).getFirst();
  private final ManagerClient ecs =
      new ManagerClient(new Http().client(), List.of(URI.create("http://127.0.0.1:" + port)));

  @Test
  void itFindsItsTasksAgainAndLeavesLaterOnesRunning() throws Exception {
    try (Agent agent = agent("first")) {
      String early;
      String late;
      try (TestCluster store = TestCluster.start(folder.resolve("lost"), 1);
          Manager _ = manager(store)) {
        var _ = ecs.call("CreateCluster", Map.of("clusterName", CLUSTER));
        start(agent);
        early = run(EARLY);
        backup("save", saved(), "--addresses", store.addresses().getFirst());
        late = run(LATE);
        assertThat(instancesWith("second")).isEqualTo(2);
      }
      List<Long> before = sleeping(EARLY);

      try (TestCluster store = TestCluster.startOn(folder.resolve("new"), 1, this::restore);
          Manager _ = manager(store)) {
        // A new task proves that the agent has connected to this manager.
        String _ = run("3603");
        assertThat(describe(early).at("/tasks/0/lastStatus").asString()).isEqualTo("RUNNING");
        assertThat(sleeping(EARLY)).hasSize(1).isEqualTo(before);

        var _ = ecs.call("StopTask", Map.of("cluster", CLUSTER, "task", early));
        awaitStatus(early, "STOPPED");
        assertThat(sleeping(EARLY)).isEmpty();

        assertThat(describe(late).at("/failures/0/reason").asString()).isEqualTo("MISSING");
        assertThat(sleeping(LATE)).hasSize(1);

        assertThat(instances()).isEqualTo(1);
        assertThat(instancesWith("second")).isEqualTo(2);
      }
    }
  }

  private String saved() {
    return folder.resolve("backup").toString();
  }

  private void restore(TestCluster store) {
    backup(
        "restore",
        saved(),
        "--to=latest",
        "--data=" + folder.resolve("new"),
        "--cluster=" + store.id(),
        "--members=" + store.members());
  }

  private static void backup(String... words) {
    assertThat(BackupMain.commandLine().execute(words)).isZero();
  }

  private Manager manager(TestCluster store) {
    return Manager.start(
        new Manager.Settings(
            store.addresses(),
            new InetSocketAddress(InetAddress.getLoopbackAddress(), port),
            new Realm("us-east-1", "012345678910"),
            Map.of(),
            Manager.Settings.INSTANCES_MAX,
            Manager.Settings.STOPPED_KEPT,
            Optional.empty(),
            Optional.empty(),
            Optional.empty()));
  }

  private Agent agent(String name) {
    return new Agent(
        ecs,
        new Agent.Machine(CLUSTER, 1024, 1024, List.of()),
        new ProcessRuntime(folder.resolve(name), Duration.ofSeconds(5)),
        Optional.of(folder.resolve(name + ".identity")));
  }

  /** Runs one more agent for a moment, and counts the instances. */
  private int instancesWith(String name) throws InterruptedException {
    try (Agent other = agent(name)) {
      start(other);
      return instances();
    }
  }

  private int instances() throws InterruptedException {
    return ecs.call("ListContainerInstances", Map.of("cluster", CLUSTER))
        .path("containerInstanceArns")
        .size();
  }

  private static void start(Agent agent) throws InterruptedException {
    agent.start();
    assertThat(agent.awaitReady(Duration.ofMinutes(1))).isTrue();
  }

  /** Starts a task that sleeps for this many seconds. */
  private String run(String seconds) throws InterruptedException {
    Map<String, Object> container =
        Map.of("name", "c", "image", "none", "memory", 16, "command", List.of("sleep", seconds));
    var _ =
        ecs.call(
            "RegisterTaskDefinition",
            Map.of("family", "f", "containerDefinitions", List.of(container)));
    Map<String, String> request = Map.of("cluster", CLUSTER, "taskDefinition", "f");
    String task =
        await()
            .until(
                () -> ecs.call("RunTask", request).at("/tasks/0/taskArn").asString(""),
                arn -> !arn.isEmpty());
    awaitStatus(task, "RUNNING");
    return task;
  }

  private JsonNode describe(String task) throws InterruptedException {
    return ecs.call("DescribeTasks", Map.of("cluster", CLUSTER, "tasks", List.of(task)));
  }

  private void awaitStatus(String task, String status) {
    await().until(() -> describe(task).at("/tasks/0/lastStatus").asString(""), status::equals);
  }

  private static List<Long> sleeping(String seconds) {
    return ProcessHandle.current()
        .descendants()
        .filter(each -> each.info().commandLine().orElse("").endsWith("/sleep " + seconds))
        .map(ProcessHandle::pid)
        .toList();
  }
}
