package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.audit.Promises;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.program.Auditor;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.testbed.Http;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Many clients ask two managers for more than there is, and one of the managers ends. */
class StormIT {
  private static final int INSTANCES = 10;
  private static final int CLIENTS = 16;
  private static final int REQUESTS = 3;
  private static final int CPU = 100;
  private static final int TASKS_MAX = INSTANCES * (SimulatedFleet.CPU / CPU);

  @TempDir private Path folder;

  @Test
  void nothingIsOvercommittedLostOrStartedTwice() throws Exception {
    try (TestManager first = TestManager.start(folder);
        Manager second = first.another();
        OrdinalClient store = OrdinalClient.connect(first.storeAddresses());
        Auditor auditor = Auditor.start(store, Promises.NONE)) {
      EcsClient ecs = new EcsClient(first.port());
      ecs.call("CreateCluster", "{}");
      ecs.call(
          "RegisterTaskDefinition",
          """
          {'family': 'app', 'containerDefinitions': [
            {'name': 'app', 'image': 'any', 'cpu': %d, 'memory': 10}]}
          """
              .formatted(CPU));
      for (int i = 0; i < INSTANCES; i++) {
        first.addInstance("default", "t2.micro", "us-east-1a");
      }

      List<String> tasks = storm(second, List.of(second.port(), first.port()));
      assertThat(tasks).doesNotHaveDuplicates().hasSize(TASKS_MAX);
      await().until(() -> runningTasks(ecs) == TASKS_MAX);
      assertThat(auditor.violations()).isEmpty();
    }
  }

  private static int runningTasks(EcsClient ecs) {
    return ecs.call("DescribeClusters", "{}")
        .path("clusters")
        .path(0)
        .path("runningTasksCount")
        .asInt();
  }

  /** The tasks that clients were told of; {@code ending} ends once the first one was. */
  private static List<String> storm(Manager ending, List<Integer> ports) throws Exception {
    List<URI> managers =
        ports.stream().map(port -> URI.create("http://127.0.0.1:" + port)).toList();
    Queue<String> tasks = new ConcurrentLinkedQueue<>();
    try (Http http = new Http();
        ExecutorService clients = Executors.newVirtualThreadPerTaskExecutor()) {
      List<Future<?>> ends = new ArrayList<>();
      for (int client = 0; client < CLIENTS; client++) {
        ends.add(
            clients.submit(() -> {
              ManagerClient calls = new ManagerClient(http.client(), managers);
              for (int i = 0; i < REQUESTS; i++) {
                JsonNode answer =
                    calls.call("RunTask", Map.of("taskDefinition", "app", "count", 4));
                answer.path("tasks").forEach(task -> tasks.add(task.path("taskArn").asString()));
              }
              return null;
            }));
      }
      await().until(() -> !tasks.isEmpty());
      ending.close();
      for (Future<?> end : ends) {
        Object _ = end.get();
      }
    }
    return List.copyOf(tasks);
  }
}
