package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.catalog.ProviderRows;
import dev.ordinal.manager.catalog.WaitRecords;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.testing.SimulatedEcs;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.manager.waiting.Waiting;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** A capacity provider selects its machines. */
@OrdinalTest
class CapacityProvidersTest {
  private static final String DIVIDED =
      """
      'capacityProviderStrategy': [{'capacityProvider': 'steady', 'base': 2, 'weight': 1},
                                   {'capacityProvider': 'spot', 'weight': 3}]
      """;
  private static final String STEADY =
      "'capacityProviderStrategy': [{'capacityProvider': 'steady', 'weight': 1}]";

  private final SimulatedCluster cluster;
  private final SimulatedEcs ecs;

  CapacityProvidersTest(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.ecs = new SimulatedEcs(cluster);
    cluster.define("web", 100, 10);
  }

  private void createProviders() {
    for (String name : List.of("steady", "spot")) {
      ecs.call(
          "CreateCapacityProvider",
          "{'name': '%s', 'autoScalingGroupProvider': {'autoScalingGroupArn': 'g'}}"
              .formatted(name));
    }
    ecs.call(
        "PutClusterCapacityProviders",
        "{'cluster': 'default', 'capacityProviders': ['steady', 'spot']}");
  }

  private SimulatedInstance add(String provider, int tasks) {
    return cluster.addInstance(
        InstanceSpec.of(100 * tasks, 1_000).withAttribute(CapacityProvider.ATTRIBUTE, provider));
  }

  private SimulatedInstance addPlain() {
    return cluster.addInstance(InstanceSpec.of(1_000, 1_000));
  }

  private void createService(int count, String strategy) {
    ecs.call(
        "CreateService",
        "{'serviceName': 'web', 'taskDefinition': 'web', 'desiredCount': %d, %s}"
            .formatted(count, strategy));
    cluster.advance(Duration.ofSeconds(60));
  }

  @Test
  void aServiceRunsOnlyOnTheMachinesOfItsProvider() {
    createProviders();
    SimulatedInstance steady = addPlain();
    SimulatedInstance spot = addPlain();
    var _ = addPlain();
    String put =
        "{'attributes': [{'name': 'ordinal.capacity-provider', 'value': '%s', 'targetId': '%s'}]}";
    ecs.call("PutAttributes", put.formatted("steady", steady.arn()));
    ecs.call("PutAttributes", put.formatted("spot", spot.arn()));
    createService(3, STEADY);

    assertThat(steady.runningTasks()).hasSize(3);
    assertThat(
            ecs.call(
                    "DescribeContainerInstances",
                    "{'containerInstances': ['%s']}".formatted(spot.arn()))
                .at("/containerInstances/0/capacityProviderName")
                .asString())
        .isEqualTo("spot");
  }

  @Test
  void aProviderStandsForTheUnmarkedMachinesUntilItHasHadOneOfItsOwn() {
    createProviders();
    SimulatedInstance plain = addPlain();
    var _ = add("spot", 10);
    createService(2, STEADY);
    assertThat(plain.runningTasks()).hasSize(2);

    ecs.call(
        "DeregisterContainerInstance",
        "{'containerInstance': '%s'}".formatted(add("steady", 10).arn()));
    JsonNode refused = ecs.call("RunTask", "{'taskDefinition': 'web', %s}".formatted(STEADY));
    assertThat(refused.path("tasks")).isEmpty();
    assertThat(refused.path("failures").toString()).contains("MemberOf");
  }

  @Test
  void baseAndWeightsDivideAServiceAsItGrowsAndShrinks() {
    SimulatedInstance steady = add("steady", 10);
    SimulatedInstance spot = add("spot", 10);
    var _ = addPlain();
    createProviders();
    createService(10, DIVIDED);
    assertThat(List.of(steady.runningTasks().size(), spot.runningTasks().size()))
        .containsExactly(4, 6);

    ecs.call("UpdateService", "{'service': 'web', 'desiredCount': 2}");
    cluster.advance(Duration.ofSeconds(60));
    assertThat(cluster.running())
        .hasSize(2)
        .allMatch(task -> task.instanceId().equals(steady.id()));
  }

  @Test
  void aFullProviderHoldsUpNoOther() {
    createProviders();
    var _ = add("steady", 1);
    SimulatedInstance spot = add("spot", 10);
    createService(10, DIVIDED);
    assertThat(spot.runningTasks()).hasSize(6);
    assertThat(WaitRecords.find(cluster.catalog(), "default", Waiting.Kind.SERVICE, "web"))
        .hasValueSatisfying(
            waiting -> assertThat(WaitWords.line(waiting.reason())).contains("['steady']"));

    SimulatedInstance more = add("steady", 10);
    cluster.advance(Duration.ofSeconds(10));
    assertThat(more.runningTasks()).hasSize(3);
  }

  @Test
  void runTaskDividesItsTasksAndAWaitingTaskKeepsItsProvider() {
    createProviders();
    cluster.limits().letRunTaskWait(Duration.ofHours(1));
    SimulatedInstance steady = add("steady", 10);
    var _ = add("spot", 1);
    String request =
        "{'taskDefinition': 'web', 'count': 6, 'clientToken': 't', %s}".formatted(DIVIDED);
    ecs.call("RunTask", request);
    assertThat(ecs.call("RunTask", request).findValuesAsString("capacityProviderName"))
        .containsExactly("steady", "steady", "steady", "spot", "spot", "spot");
    cluster.settle();
    assertThat(steady.runningTasks()).hasSize(3);

    SimulatedInstance more = add("spot", 10);
    cluster.settle();
    assertThat(more.runningTasks()).hasSize(2);
  }

  @Test
  void aProviderHasItsOwnMachinesOnlyInTheirClusterAndWhileThatExists() {
    createProviders();
    SimulatedInstance plain = addPlain();
    ecs.call("CreateCluster", "{'clusterName': 'other'}");
    cluster.store().update(draft -> ProviderRows.staff(draft, "other", "steady"));
    createService(2, STEADY);
    assertThat(plain.runningTasks()).hasSize(2);

    assertThat(ProviderRows.lacksStaff(cluster.catalog(), "other", "steady")).isFalse();
    ecs.call("DeleteCluster", "{'cluster': 'other'}");
    ecs.call("CreateCluster", "{'clusterName': 'other'}");
    assertThat(ProviderRows.lacksStaff(cluster.catalog(), "other", "steady")).isTrue();
  }

  @Test
  void providersWithoutMachinesOfTheirOwnLeaveZonesToRebalance() {
    createProviders();
    cluster.addInstance(InstanceSpec.of(1_000, 1_000).withZone("a"));
    createService(4, DIVIDED + ", 'availabilityZoneRebalancing': 'ENABLED'");

    SimulatedInstance other = cluster.addInstance(InstanceSpec.of(1_000, 1_000).withZone("b"));
    cluster.advance(Duration.ofMinutes(4));
    assertThat(other.runningTasks()).hasSize(2);
  }

  @Test
  void scaleInKeepsTheBaseBesideAProtectedTask() {
    createProviders();
    SimulatedInstance steady = add("steady", 10);
    List<SimulatedInstance> spot = List.of(add("spot", 1), add("spot", 1), add("spot", 1));
    createService(6, DIVIDED);
    ecs.call(
        "UpdateTaskProtection",
        "{'cluster': 'default', 'tasks': ['%s'], 'protectionEnabled': true}"
            .formatted(spot.getFirst().runningTasks().getFirst()));

    ecs.call("UpdateService", "{'service': 'web', 'desiredCount': 3}");
    cluster.advance(Duration.ofSeconds(60));
    assertThat(cluster.running()).hasSize(3);
    assertThat(steady.runningTasks()).hasSize(2);
  }

  @Test
  void aTaskWaitsIfAnyProviderOfItsStrategyLetsIt() {
    createProviders();
    ecs.call(
        "UpdateCapacityProvider",
        "{'name': 'spot', 'autoScalingGroupProvider': {'managedScaling': {'status': 'ENABLED'}}}");

    JsonNode answer =
        ecs.call(
            "RunTask",
            """
            {'taskDefinition': 'web', 'capacityProviderStrategy':
              [{'capacityProvider': 'spot', 'weight': 1},
               {'capacityProvider': 'steady', 'base': 1}]}
            """);
    assertThat(answer.at("/tasks/0/lastStatus").asString()).isEqualTo("PROVISIONING");
    assertThat(answer.at("/tasks/0/capacityProviderName").asString()).isEqualTo("steady");
  }
}
