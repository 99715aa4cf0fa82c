package dev.ordinal.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.testing.Fleet;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.services.ServiceScheduler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Deployments through the API, with two schedulers. Each test has a service of its own. */
class ServiceDeploymentTest {
  private static final ServiceScheduler.Pace PACE =
      new ServiceScheduler.Pace(Duration.ZERO, Duration.ZERO);

  private static TestManager manager;
  private static EcsClient ecs;
  private static Fleet fleet;
  private static List<ServiceScheduler> schedulers;

  @BeforeAll
  static void start(@TempDir Path folder) {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    fleet = new Fleet("default", List.of(manager.port()));
    fleet.add("t2.micro", "us-east-1a");
    fleet.awaitConnected(ecs);
    schedulers = List.of(scheduler(), scheduler());
    register("good", "true");
    register("bad", "false");
  }

  private static ServiceScheduler scheduler() {
    return ServiceScheduler.start(manager.storeAddresses(), manager.realm(), PACE);
  }

  @AfterAll
  static void stop() {
    schedulers.forEach(ServiceScheduler::close);
    fleet.close();
    manager.close();
  }

  private static void register(String family, String check) {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': '%s', 'containerDefinitions': [
          {'name': 'web', 'image': 'any', 'memory': 10, 'healthCheck': {'command': ['CMD', '%s']}}]}
        """
            .formatted(family, check));
  }

  private static void create(String name, int count, String more) {
    ecs.call(
        "CreateService",
        "{'serviceName': '%s', 'taskDefinition': 'good', 'desiredCount': %d, %s}"
            .formatted(name, count, more));
    awaitStatus(name, "SUCCESSFUL");
  }

  private static JsonNode update(String name, String fields) {
    return ecs.call("UpdateService", "{'service': '%s', %s}".formatted(name, fields))
        .path("service");
  }

  private static JsonNode service(String name) {
    return ecs.call("DescribeServices", "{'services': ['%s']}".formatted(name)).at("/services/0");
  }

  private static JsonNode history(String name) {
    return ecs.call(
            "ListServiceDeployments", "{'service': '%s', 'maxResults': 100}".formatted(name))
        .path("serviceDeployments");
  }

  private static void awaitStatus(String name, String status) {
    await()
        .atMost(Duration.ofMinutes(2))
        .untilAsserted(
            () -> assertThat(history(name).at("/0/status").asString()).isEqualTo(status));
  }

  private static JsonNode tasks(String name) {
    return ecs.call("ListTasks", "{'serviceName': '%s'}".formatted(name)).path("taskArns");
  }

  @Test
  void anUnhealthyRevisionIsRolledBackOnceAndTheGoodTasksStay() {
    create(
        "back",
        2,
        "'deploymentConfiguration':"
            + " {'deploymentCircuitBreaker': {'enable': true, 'rollback': true}}");
    JsonNode good = tasks("back");
    String id = update("back", "'taskDefinition': 'bad'").at("/deployments/0/id").asString();
    awaitStatus("back", "ROLLBACK_SUCCESSFUL");

    JsonNode service = service("back");
    assertThat(tasks("back")).isEqualTo(good);
    assertThat(service.path("taskDefinition").asString()).endsWith("/good:1");
    assertThat(service.at("/deployments/0/rolloutState").asString()).isEqualTo("COMPLETED");
    assertThat(service.path("events").toString()).containsOnlyOnce("rolling back to deployment");
    String revision = history("back").at("/0/targetServiceRevisionArn").asString();
    assertThat(revision).endsWith(id.substring(id.indexOf('/')));
    assertThat(
            ecs.call(
                    "DescribeServiceRevisions",
                    "{'serviceRevisionArns': ['%s']}".formatted(revision))
                .at("/serviceRevisions/0/taskDefinition")
                .asString())
        .endsWith("/bad:1");
    String arn = service.path("currentServiceDeployment").asString();
    JsonNode breaker =
        ecs.call("DescribeServiceDeployments", "{'serviceDeploymentArns': ['%s']}".formatted(arn))
            .at("/serviceDeployments/0/deploymentCircuitBreaker");
    assertThat(breaker.path("status").asString()).isEqualTo("TRIGGERED");
    assertThat(breaker.path("failureCount").asInt()).isGreaterThanOrEqualTo(3);
  }

  @Test
  void aUserRollsBackOnlyADeploymentInProgress() {
    create("user", 1, "'healthCheckGracePeriodSeconds': 3600");
    String stop = "{'serviceDeploymentArn': '%s', 'stopType': 'ROLLBACK'}";
    String first = service("user").path("currentServiceDeployment").asString();
    assertThat(ecs.error("StopServiceDeployment", stop.formatted(first)))
        .contains("ConflictException", "SUCCESSFUL");
    String second =
        update("user", "'taskDefinition': 'bad'").path("currentServiceDeployment").asString();
    ecs.call("StopServiceDeployment", stop.formatted(second));
    ecs.call("StopServiceDeployment", stop.formatted(second));
    awaitStatus("user", "ROLLBACK_SUCCESSFUL");
    assertThat(ecs.error("StopServiceDeployment", stop.formatted(second + "0")))
        .contains("ServiceDeploymentNotFoundException");
  }

  @Test
  void tasksGetTheLaunchTypeAndTagsAndObeyProtection() {
    create(
        "work",
        2,
        "'launchType': 'EXTERNAL', 'propagateTags': 'SERVICE',"
            + " 'tags': [{'key': 'team', 'value': 'a'}]");
    String kept = tasks("work").path(0).asString();
    JsonNode task =
        ecs.call("DescribeTasks", "{'tasks': ['%s'], 'include': ['TAGS']}".formatted(kept))
            .at("/tasks/0");
    assertThat(task.path("launchType").asString()).isEqualTo("EXTERNAL");
    assertThat(task.at("/tags/0/key").asString()).isEqualTo("team");
    assertThat(ecs.call("ListServices", "{'launchType': 'EXTERNAL'}").path("serviceArns"))
        .hasSize(1);

    ecs.call(
        "UpdateTaskProtection",
        "{'cluster': 'default', 'tasks': ['%s'], 'protectionEnabled': true}".formatted(kept));
    update("work", "'desiredCount': 0");
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> service("work").path("events").toString().contains("under protection"));
    assertThat(tasks("work")).extracting(JsonNode::asString).containsExactly(kept);
  }

  @Test
  void anUpdateKeepsWhatIsLeftOutAndTheHistoryIsBounded() {
    create("many", 0, "'healthCheckGracePeriodSeconds': 7, 'platformVersion': '1.4.0'");
    update("many", "'propagateTags': 'SERVICE', 'platformVersion': '1.4.0'");
    assertThat(history("many")).hasSize(1);
    for (int i = 0; i < 26; i++) {
      update("many", "'platformVersion': '2.%d'".formatted(i));
      if (i % 10 == 0) {
        awaitStatus("many", "SUCCESSFUL");
      }
    }
    awaitStatus("many", "SUCCESSFUL");
    assertThat(history("many")).hasSize(25);
    assertThat(service("many").path("healthCheckGracePeriodSeconds").asInt()).isEqualTo(7);
    assertThat(
            ecs.error(
                "UpdateService",
                "{'service': 'many', 'deploymentController': {'type': 'CODE_DEPLOY'}}"))
        .contains("deploymentController CODE_DEPLOY is not supported");
  }

  @Test
  void settingsSurviveAWriterThatKnowsOnlyTheRecordOfTheService() {
    create("old", 0, "'healthCheckGracePeriodSeconds': 7, 'launchType': 'FARGATE'");
    try (OrdinalClient client = OrdinalClient.builder(manager.storeAddresses()).connect();
        ClusterStore store = new ClusterStore(client)) {
      var _ = store.current();
      store.update(draft -> {
        Service old = draft.service("default", "old").orElseThrow();
        draft.put(
            "default",
            old.deploying(old.taskDefinition(), new Moment(old.createdAt().millis() + 1)));
      });
    }
    awaitStatus("old", "SUCCESSFUL");
    assertThat(history("old")).hasSize(2);
    assertThat(service("old").path("launchType").asString()).isEqualTo("FARGATE");
    assertThat(service("old").path("healthCheckGracePeriodSeconds").asInt()).isEqualTo(7);
  }
}
