package dev.ordinal.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class SimulatedManagerTest {
  @Test
  void aLateAttemptStartsOnlyWhatItsRetryHadNoRoomFor() {
    try (SimulatedCluster cluster =
        SimulatedCluster.builder().managers(2).shippedSchedulers(false).start()) {
      cluster.addInstances(1, 100, 100);
      cluster.define("app", 100, 100);
      cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(1)));
      cluster.managers().getFirst().freeze(Duration.ofSeconds(90));

      JsonNode answer = cluster.call("RunTask", Map.of("taskDefinition", "app", "count", 2));
      cluster.settle();

      assertThat(answer.path("tasks").size()).isEqualTo(1);
      assertThat(cluster.tasks()).hasSize(2);
    }
  }
}
