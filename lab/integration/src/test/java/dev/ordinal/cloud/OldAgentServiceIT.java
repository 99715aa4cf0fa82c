package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Presence;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceScheduler;
import dev.ordinal.services.TaskFacts;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** A service on an instance with the attributes and reports of a Docker agent of release 0.2.0. */
class OldAgentServiceIT {
  private static final ServiceScheduler.Pace PACE =
      new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO);

  @Test
  void aServiceWithAHealthCheckBecomesSteadyAndSaysThatNothingIsChecked(@TempDir Path folder) {
    try (TestManager manager = TestManager.start(folder);
        OrdinalClient client = OrdinalClient.builder(manager.storeAddresses()).build();
        Presence presence = new Presence(client);
        var _ = ServiceScheduler.start(manager.storeAddresses(), manager.realm(), PACE)) {
      EcsClient ecs = new EcsClient(manager.port());
      ecs.call("CreateCluster", "{}");
      String instance = registerInstance(ecs);
      presence.connected("default", instance, "connection");
      ecs.call(
          "RegisterTaskDefinition",
          """
          {'family': 'web', 'containerDefinitions': [{'name': 'web', 'image': 'any', 'memory': 8,
            'healthCheck': {'command': ['CMD', 'true']}}]}
          """);
      ecs.call(
          "CreateService", "{'serviceName': 'web', 'taskDefinition': 'web', 'desiredCount': 1}");
      JsonNode tasks =
          await()
              .atMost(Duration.ofMinutes(2))
              .until(() -> ecs.call("ListTasks", "{}").path("taskArns"), arns -> !arns.isEmpty());
      ecs.call(
          "SubmitTaskStateChange", "{'task': %s, 'status': 'RUNNING'}".formatted(tasks.get(0)));
      await()
          .atMost(Duration.ofMinutes(2))
          .untilAsserted(() ->
              assertThat(ecs.call("DescribeServices", "{'services': ['web']}").toString())
                  .contains("COMPLETED", "steady state", "have no effect: healthCheck."));

      // After the agent's upgrade, nobody waits for a health that the old container never reports.
      ecs.call(
          "PutAttributes",
          "{'attributes': [{'name': '%s', 'targetId': '%s'}]}"
              .formatted(Capabilities.HEALTH_CHECK, instance));
      try (ClusterStore store = new ClusterStore(client)) {
        Catalog upgraded = store.current();
        Task task = upgraded.tasksOn("default", instance).getFirst().value();
        assertThat(new TaskFacts(upgraded, task.createdAt()).checkTime(task)).isEmpty();
      }
    }
  }

  /** Returns its ID. */
  private static String registerInstance(EcsClient ecs) {
    String arn =
        ecs.call(
                "RegisterContainerInstance",
                """
                {'attributes': [{'name': '%s'}], 'totalResources':
                  [{'name': 'CPU', 'integerValue': 1024}, {'name': 'MEMORY', 'integerValue': 1024}]}
                """
                    .formatted(Capabilities.PRIVILEGED))
            .at("/containerInstance/containerInstanceArn")
            .asString();
    return arn.substring(arn.lastIndexOf('/') + 1);
  }
}
