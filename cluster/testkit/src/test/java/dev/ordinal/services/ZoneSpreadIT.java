package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A drain has left all four tasks of a service in the first of two zones. */
@OrdinalTest(shippedSchedulers = false)
class ZoneSpreadIT {
  private SimulatedCluster cluster;
  private SimulatedInstance second;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    cluster.addInstance(InstanceSpec.of(1_024, 1_024).withZone("a"));
    second = cluster.addInstance(InstanceSpec.of(1_024, 1_024).withZone("b"));
    cluster.serviceScheduler();
    cluster.serviceScheduler();
    second.drain();
    cluster.call(
        "CreateService",
        Map.of(
            "serviceName",
            "web",
            "desiredCount",
            4,
            "taskDefinition",
            cluster.define("web", 10, 10)));
    assertSpread(4, 0);
  }

  private void update(String field, Object value) {
    cluster.call("UpdateService", Map.of("service", "web", field, value));
  }

  private void assertSpread(int inFirst, int inSecond) {
    cluster.advance(Duration.ofMinutes(3));
    assertThat(second.runningTasks()).hasSize(inSecond);
    assertThat(cluster.running()).hasSize(inFirst + inSecond);
  }

  @Test
  void aDeploymentDoesNotCountTheTasksThatItReplaces() {
    second.activate();
    cluster.schedulers().getLast().stop();
    update("forceNewDeployment", true);

    assertSpread(2, 2);
  }

  @Test
  void rebalancingWaitsForTheNextDeployment() {
    second.activate();
    update("availabilityZoneRebalancing", "ENABLED");

    assertSpread(4, 0);
  }

  @Test
  void rebalancingMovesOneTaskAtATimeAndThenRests() {
    update("availabilityZoneRebalancing", "ENABLED");
    update("forceNewDeployment", true);
    assertSpread(4, 0);
    Set<String> seen = new HashSet<>();
    cluster.always(
        "a task starts before another stops",
        now -> {
          List<Task> live = now.liveTasks(cluster.name(), "service:web");
          live.forEach(task -> seen.add(task.id()));
          assertThat(live).hasSizeLessThan(6).filteredOn(Task::isRunning).hasSizeGreaterThan(3);
        });
    second.activate();

    assertSpread(2, 2);
    assertThat(seen).hasSize(6);
  }
}
