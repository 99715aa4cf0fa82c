package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedScheduler;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A scheduler with a late mirror starts no task that is no longer wanted. */
class StaleSchedulerTest {
  @AutoClose
  private final SimulatedCluster cluster =
      SimulatedCluster.builder().shippedSchedulers(false).start();

  private final SimulatedScheduler scheduler = cluster.serviceScheduler();
  private final Instant start = cluster.now();

  @BeforeEach
  void runOneTask() {
    cluster.addInstances(1, 1_024, 1_024);
    cluster.define("web", 10, 10);
    cluster.call(
        "CreateService", Map.of("serviceName", "web", "taskDefinition", "web", "desiredCount", 1));
    cluster.settle();
  }

  private String failTask() {
    String id = cluster.running().getFirst().id();
    cluster.exit(id, 1);
    cluster.advance(Duration.ofMillis(500));
    return id;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "UpdateService|\"desiredCount\": 0",
        "UpdateService|\"forceNewDeployment\": true",
        "DeleteService|\"force\": true"
      })
  void itDoesNotReplaceAFailedTask(String operation, String change) {
    failTask(); // The scheduler pauses for a second after an early failure.

    scheduler.delayMirror(Duration.ofSeconds(10));
    cluster.call(operation, "{\"service\": \"web\", " + change + "}");
    cluster.advance(Duration.ofSeconds(9));

    assertThat(cluster.tasks()).hasSize(1);
  }

  @Test
  void itDoesNotRepeatAStartOfTheHourBefore() {
    cluster.advance(cluster.now().until(start.plusSeconds(3_595)));
    scheduler.freeze(Duration.ofSeconds(6));
    failTask();
    scheduler.delayMirror(Duration.ofSeconds(10));
    scheduler.expireLeases();
    cluster.serviceScheduler();
    cluster.advance(Duration.ofSeconds(4));
    assertThat(cluster.tasks()).hasSize(2);

    cluster.settle();

    assertThat(cluster.tasks()).hasSize(2);
  }

  @Test
  void theIdOfADeletedTaskIsNotUsedAgain() {
    String first = failTask();
    cluster.advance(Duration.ofHours(25));
    cluster.advanceUntil(() -> cluster.tasks().size() == 1);

    failTask();
    cluster.settle();

    assertThat(cluster.running()).extracting(Task::id).hasSize(1).doesNotContain(first);
  }
}
