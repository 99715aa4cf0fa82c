package dev.ordinal.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Wish;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The instance with GPUs has less memory, so packing alone would choose it. */
@OrdinalTest
class SpareGpusTest {
  private SimulatedCluster cluster;
  private SimulatedInstance withGpus;
  private SimulatedInstance plain;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    cluster.define("work", 128, 10);
    withGpus = cluster.addInstance(InstanceSpec.of(1_024, 500).withGpus(2));
    plain = cluster.addInstance(InstanceSpec.of(1_024, 1_000));
  }

  private void assertTasks(int onPlain, int besideGpus) {
    cluster.settle();
    assertThat(plain.runningTasks()).hasSize(onPlain);
    assertThat(withGpus.runningTasks()).hasSize(besideGpus);
  }

  @Test
  void aJobGoesBesideFreeGpusOnlyIfItMust() {
    cluster.jobs().submit("prepare", JobSpec.of("work", 9));
    assertTasks(8, 1);
  }

  @Test
  void aWishDoesTheSame() {
    cluster.schedule("mine", (Policy) _ -> List.of(Wish.run("w", "work", Choice.by()).times(9)));
    assertTasks(8, 1);
  }

  @Test
  void runTaskDoesTheSame() {
    cluster.call("RunTask", Map.of("taskDefinition", "work", "count", 9));
    assertTasks(8, 1);
  }

  @Test
  void aServiceDoesTheSameAndLeavesThereFirst() {
    cluster.call(
        "CreateService", Map.of("serviceName", "web", "taskDefinition", "work", "desiredCount", 9));
    assertTasks(8, 1);
    cluster.call("UpdateService", Map.of("service", "web", "desiredCount", 8));
    assertTasks(8, 0);
  }

  @Test
  void aNamedStrategyDecidesAlone() {
    cluster.call(
        "RunTask",
        Map.of(
            "taskDefinition",
            "work",
            "placementStrategy",
            List.of(Map.of("type", "binpack", "field", "memory"))));
    assertTasks(0, 1);
  }
}
