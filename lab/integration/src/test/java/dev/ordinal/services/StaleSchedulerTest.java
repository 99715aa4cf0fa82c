package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedScheduler;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A scheduler with a late mirror starts nothing for a goal that has changed. */
class StaleSchedulerTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "UpdateService|\"desiredCount\": 0",
        "UpdateService|\"forceNewDeployment\": true",
        "DeleteService|\"force\": true"
      })
  void itDoesNotReplaceAFailedTask(String operation, String change) {
    try (SimulatedCluster cluster = SimulatedCluster.builder().shippedSchedulers(false).start()) {
      cluster.addInstances(1, 1_024, 1_024);
      SimulatedScheduler scheduler = cluster.serviceScheduler();
      cluster.call(
          "CreateService",
          Map.of(
              "serviceName",
              "web",
              "taskDefinition",
              cluster.define("web", 10, 10),
              "desiredCount",
              1));
      cluster.settle();
      cluster.exit(cluster.running().getFirst().id(), 1);
      cluster.advance(Duration.ofMillis(500)); // The scheduler pauses for a second after a failure.

      scheduler.delayMirror(Duration.ofSeconds(10));
      cluster.call(operation, "{\"service\": \"web\", " + change + "}");
      cluster.advance(Duration.ofSeconds(9));

      assertThat(cluster.tasks()).hasSize(1);
    }
  }
}
