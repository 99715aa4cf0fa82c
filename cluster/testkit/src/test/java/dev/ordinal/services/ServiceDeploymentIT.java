package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.testing.SimulatedEcs;
import dev.ordinal.services.dns.DnsServer;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.SRVRecord;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;
import tools.jackson.databind.JsonNode;

/** Deployments through the API, with two schedulers. */
@OrdinalTest(shippedSchedulers = false)
class ServiceDeploymentIT {
  private SimulatedCluster cluster;
  private SimulatedEcs ecs;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    ecs = new SimulatedEcs(cluster);
    cluster.addInstances(1, 1_024, 1_000);
    cluster.serviceScheduler();
    cluster.serviceScheduler();
    cluster.taskBehavior(task ->
        task.taskDefinitionArn().endsWith("/bad:1")
            ? TaskBehavior.endless().unhealthyAfter(Duration.ZERO)
            : TaskBehavior.endless());
    register("good", "true");
    register("bad", "false");
  }

  private void register(String family, String check) {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': '%s', 'containerDefinitions': [
          {'name': 'web', 'image': 'any', 'memory': 10, 'healthCheck': {'command': ['CMD', '%s']}}]}
        """
            .formatted(family, check));
  }

  private void create(String name, int count, String more) {
    ecs.call(
        "CreateService",
        "{'serviceName': '%s', 'taskDefinition': 'good', 'desiredCount': %d, %s}"
            .formatted(name, count, more));
    awaitStatus(name, "SUCCESSFUL");
  }

  private JsonNode update(String name, String fields) {
    return ecs.call("UpdateService", "{'service': '%s', %s}".formatted(name, fields))
        .path("service");
  }

  private JsonNode service(String name) {
    return ecs.call("DescribeServices", "{'services': ['%s']}".formatted(name)).at("/services/0");
  }

  private JsonNode history(String name) {
    return ecs.call(
            "ListServiceDeployments", "{'service': '%s', 'maxResults': 100}".formatted(name))
        .path("serviceDeployments");
  }

  private void awaitStatus(String name, String status) {
    cluster.advanceUntil(() -> history(name).at("/0/status").asString().equals(status));
  }

  private JsonNode tasks(String name) {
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
    cluster.advanceUntil(
        () -> service("work").path("events").toString().contains("under protection"));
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
    ClusterStore store = cluster.store();
    var _ = store.current();
    store.update(draft -> {
      Service old = draft.service("default", "old").orElseThrow();
      draft.put(
          "default", old.deploying(old.taskDefinition(), new Moment(old.createdAt().millis() + 1)));
    });
    awaitStatus("old", "SUCCESSFUL");
    assertThat(history("old")).hasSize(2);
    assertThat(service("old").path("launchType").asString()).isEqualTo("FARGATE");
    assertThat(service("old").path("healthCheckGracePeriodSeconds").asInt()).isEqualTo(7);
  }

  @Test
  void anAbortedDeploymentLeavesTheGoodTasks() {
    create("abort", 1, "'healthCheckGracePeriodSeconds': 3600");
    JsonNode good = tasks("abort");
    String arn =
        update("abort", "'taskDefinition': 'bad'").path("currentServiceDeployment").asString();
    ecs.call(
        "StopServiceDeployment",
        "{'serviceDeploymentArn': '%s', 'stopType': 'ABORT'}".formatted(arn));
    awaitStatus("abort", "STOPPED");
    cluster.advanceUntil(() -> tasks("abort").equals(good));
    assertThat(service("abort").at("/deployments/0/rolloutState").asString()).isEqualTo("FAILED");
  }

  @Test
  void aRepeatedClientTokenReturnsTheServiceEvenAfterAnUpdate() {
    String request =
        "{'serviceName': 'once', 'taskDefinition': 'good', 'desiredCount': %d, 'clientToken': 't'}";
    ecs.call("CreateService", request.formatted(0));
    update("once", "'healthCheckGracePeriodSeconds': 7");
    JsonNode again = ecs.call("CreateService", request.formatted(0)).path("service");
    assertThat(again.path("healthCheckGracePeriodSeconds").asInt()).isEqualTo(7);
    assertThat(ecs.error("CreateService", request.formatted(1))).contains("clientToken t");
  }

  @Test
  void anEventNamesTheFieldsThatHaveNoEffectOncePerDeployment() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'logged', 'containerDefinitions': [{'name': 'web', 'image': 'any', 'memory': 10,
          'logConfiguration': {'logDriver': 'awslogs'}}]}
        """);
    ecs.call(
        "CreateService",
        "{'serviceName': 'logged', 'taskDefinition': 'logged', 'desiredCount': 1}");
    awaitStatus("logged", "SUCCESSFUL");
    update("logged", "'desiredCount': 2");
    cluster.advanceUntil(() ->
        tasks("logged").size() == 2
            && service("logged").at("/events/0/message").asString().endsWith(Service.STEADY));
    assertThat(service("logged").path("events").toString())
        .containsOnlyOnce("runs tasks on (container-instance ")
        .containsOnlyOnce("where these have no effect: logConfiguration.");
  }

  @Test
  void aDaemonKeepsItsTaskAndNamesTheAttributeThatANewRevisionLacks() {
    for (String system : List.of("LINUX", "WINDOWS_SERVER_2022_CORE")) {
      ecs.call(
          "RegisterTaskDefinition",
          """
          {'family': 'daemon', 'runtimePlatform': {'operatingSystemFamily': '%s'},
           'containerDefinitions': [{'name': 'web', 'image': 'any', 'memory': 10}]}
          """
              .formatted(system));
    }
    ecs.call(
        "CreateService",
        "{'serviceName': 'daemon', 'taskDefinition': 'daemon:1', 'schedulingStrategy': 'DAEMON'}");
    awaitStatus("daemon", "SUCCESSFUL");
    JsonNode good = tasks("daemon");
    update("daemon", "'taskDefinition': 'daemon:2'");
    cluster.advanceUntil(() ->
        service("daemon")
            .path("events")
            .toString()
            .contains("an attribute is missing: ecs.os-type"));
    assertThat(tasks("daemon")).hasSize(1).isEqualTo(good);
    assertThat(history("daemon").at("/0/status").asString()).isEqualTo("IN_PROGRESS");
  }

  @Test
  void aServiceRegistryPublishesItsTasksByDns() throws IOException {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'found', 'containerDefinitions': [{'name': 'web', 'image': 'any', 'memory': 10,
          'portMappings': [{'containerPort': 80}, {'containerPort': 90, 'hostPort': 9090}]}]}
        """);
    ecs.call(
        "PutAttributes",
        "{'attributes': [{'name': 'ordinal.address', 'value': '127.0.0.1', 'targetId': '%s'}]}"
            .formatted(
                ecs.call("ListContainerInstances", "{}")
                    .at("/containerInstanceArns/0")
                    .asString()));
    ecs.call(
        "CreateService",
        """
        {'serviceName': 'found', 'taskDefinition': 'found', 'desiredCount': 1,
         'serviceRegistries': [{'registryArn': 'any', 'containerName': 'web', 'containerPort': 90}]}
        """);
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    try (DnsServer names = DnsServer.start(any, "test", cluster.store()::latest)) {
      SimpleResolver resolver = new SimpleResolver("127.0.0.1");
      resolver.setPort(names.port());
      awaitStatus("found", "SUCCESSFUL");
      cluster.settle();
      assertThat(ports(resolver)).containsExactly(9090);
      update("found", "'desiredCount': 0");
      cluster.settle();
      assertThat(ports(resolver)).isEmpty();
    }
  }

  private static List<Integer> ports(SimpleResolver resolver) throws IOException {
    Name name = Name.fromString("_any._tcp.found.default.test.");
    Message query = Message.newQuery(Record.newRecord(name, Type.SRV, DClass.IN));
    return resolver.send(query).getSection(Section.ANSWER).stream()
        .map(answer -> ((SRVRecord) answer).getPort())
        .toList();
  }

  @Test
  void theDetailsOfAServiceAreDeletedAfterItsRecord() {
    create("gone", 0, "'healthCheckGracePeriodSeconds': 7");
    create("stays", 0, "'healthCheckGracePeriodSeconds': 7");
    ClusterStore store = cluster.store();
    ecs.call("DeleteService", "{'service': 'gone'}");
    cluster.advanceUntil(() -> service("gone").path("status").asString().equals("INACTIVE"));
    ManagedService gone = ServiceRecords.find(store.current(), "default", "gone").orElseThrow();
    assertThat(ServiceRecords.isStored(store.current(), gone)).isTrue();
    int _ = store.forget(new Moment(Long.MAX_VALUE));
    cluster.advanceUntil(() -> !ServiceRecords.isStored(store.current(), gone));
    assertThat(service("stays").path("healthCheckGracePeriodSeconds").asInt()).isEqualTo(7);
  }
}
