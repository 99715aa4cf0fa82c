package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.testing.SimulatedEcs;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Services are placed by measured load, or by a number in an attribute. */
@OrdinalTest(managers = 2)
class PlacementByNumbersTest {
  private static final String BY_CPU = "{'type': 'least-loaded', 'field': 'cpu'}";

  private final SimulatedCluster cluster;
  private final SimulatedEcs ecs;

  PlacementByNumbersTest(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.ecs = new SimulatedEcs(cluster);
    cluster.define("web", 100, 10);
  }

  private void createService(int count, String strategy) {
    ecs.call(
        "CreateService",
        ("{'serviceName': 'web', 'taskDefinition': 'web', 'desiredCount': %d,"
                + " 'placementStrategy': [%s]}")
            .formatted(count, strategy));
    cluster.advance(Duration.ofSeconds(45));
  }

  private void scale(int count) {
    ecs.call("UpdateService", "{'service': 'web', 'desiredCount': %d}".formatted(count));
    cluster.advance(Duration.ofSeconds(45));
  }

  private List<Integer> tasks() {
    return cluster.instances().stream()
        .map(each ->
            (int)
                cluster.running().stream()
                    .filter(task ->
                        task.group().equals("service:web") && task.instanceId().equals(each.id()))
                    .count())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({
    "lowest, '[0, 0, 1, 1, 0]', '[0, 0, 0, 1, 0]'",
    "highest, '[0, 1, 1, 0, 0]', '[0, 1, 0, 0, 0]'"
  })
  void theBestNumbersGetTasksFirstAndKeepThemLast(String type, String two, String one) {
    InstanceSpec single = InstanceSpec.of(100, 100);
    cluster.addInstance(single);
    Stream.of("10", "9.5", "-2", "NaN")
        .forEach(price -> cluster.addInstance(single.withAttribute("price", price)));

    createService(2, "{'type': '%s', 'field': 'attribute:price'}".formatted(type));
    assertThat(tasks()).hasToString(two);
    scale(1);
    assertThat(tasks()).hasToString(one);
  }

  @Test
  void aServiceAvoidsTheInstanceThatIsBusyRatherThanTheOneThatIsReserved() {
    cluster.define("hot", 10, 10);
    cluster.define("lazy", 2_000, 10);
    cluster.taskBehavior(task ->
        TaskBehavior.endless().uses(() -> task.group().equals("family:hot") ? 3_000 : 10, () -> 5));
    List<SimulatedInstance> instances = cluster.addInstances(3, 4_096, 4_096);
    String start = "{'taskDefinition': '%s', 'containerInstances': ['%s']}";
    ecs.call("StartTask", start.formatted("hot", instances.get(0).arn()));
    ecs.call("StartTask", start.formatted("lazy", instances.get(1).arn()));
    cluster.advance(Duration.ofSeconds(30));
    assertThat(cluster.catalog().forPlacement("default").toString()).doesNotContain("slack");

    createService(6, BY_CPU);
    assertThat(tasks()).containsExactly(0, 3, 3);

    String version = cluster.catalog().instanceStates("default").toString();
    cluster.advance(Duration.ofSeconds(60));
    assertThat(cluster.catalog().instanceStates("default")).hasToString(version);
    ecs.call("DeleteService", "{'service': 'web', 'force': true}");
    cluster.advance(Duration.ofSeconds(10));
    assertThat(cluster.catalog().forPlacement("default").toString()).doesNotContain("slack");
  }

  @Test
  void aStrategyThatCouldHaveNoEffectIsRefused() {
    assertThat(
            ecs.error(
                "RunTask",
                "{'taskDefinition': 'web', 'placementStrategy': [%s]}".formatted(BY_CPU)))
        .contains("least-loaded works only for services");
    assertThatThrownBy(() -> createService(1, "{'type': 'lowest', 'field': 'price'}"))
        .hasMessageContaining("attribute:NAME, not 'price'");
  }
}
