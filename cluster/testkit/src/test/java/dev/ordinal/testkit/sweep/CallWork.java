package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Calls of {@code RunTask} and {@code StopTask}, and instances that join or are drained. */
final class CallWork implements Work {

  private final SimulatedCluster cluster;
  private final RandomGenerator random;
  private final List<String> acknowledged = new ArrayList<>();

  CallWork(SimulatedCluster cluster, RandomGenerator random) {
    this.cluster = cluster;
    this.random = random;
    cluster.define("plain", 200, 200);
  }

  @Override
  public String rule() {
    return "CALLS";
  }

  @Override
  public void step() {
    // The first instance is never drained, because RunTask refuses a cluster without active ones.
    SimulatedInstance instance =
        cluster.instances().get(random.nextInt(1, cluster.instances().size()));
    switch (random.nextInt(8)) {
      case 0 -> instance.drain();
      case 1 -> instance.activate();
      case 2 -> cluster.addInstance(SeededRun.INSTANCE);
      case 3 ->
          instance.runningTasks().stream()
              .limit(1)
              .forEach(task -> cluster.call("StopTask", Map.of("task", task)));
      default -> run();
    }
  }

  private void run() {
    cluster
        .call("RunTask", Map.of("taskDefinition", "plain", "count", random.nextInt(1, 4)))
        .path("tasks")
        .forEach(task -> acknowledged.add(task.path("taskArn").asString()));
  }

  @Override
  public void assertDone(Catalog seen) {
    assertThat(seen.tasks(cluster.name(), "family:plain").stream().map(Task::taskArn))
        .as("the tasks that RunTask has started")
        .containsExactlyInAnyOrderElementsOf(acknowledged);
  }
}
