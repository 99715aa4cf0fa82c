package dev.ordinal.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.agent.runtime.ContainerRuntime;
import dev.ordinal.agent.runtime.ProcessRuntime;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.manager.Manager;
import dev.ordinal.manager.audit.Promises;
import dev.ordinal.manager.client.ManagerClient;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.program.Auditor;
import dev.ordinal.manager.program.Signer;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.testbed.Http;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tasks from the request that starts them to their end, as processes of this machine. */
class ProcessTaskIT {
  @TempDir private Path folder;

  private final Http http = new Http();
  private TestManager manager;
  private EcsClient ecs;
  private Agent agent;

  @BeforeEach
  void start() {
    manager = TestManager.start(folder.resolve("store"));
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    startAgent(1_000);
  }

  private void startAgent(int memory) {
    agent = agent(memory, new ProcessRuntime(folder.resolve("tasks"), Duration.ofSeconds(5)));
    agent.start();
    await().until(() -> connected() == 1);
  }

  private int connected() {
    return ecs.call("ListContainerInstances", "{'filter': 'agentConnected == true'}")
        .path("containerInstanceArns")
        .size();
  }

  private Agent agent(int memory, ContainerRuntime runtime) {
    URI endpoint = URI.create("http://127.0.0.1:" + manager.port());
    return new Agent(
        new ManagerClient(http.client(), List.of(endpoint)),
        new Agent.Machine(
            "default", 1_024, memory, List.of(Attribute.of("ecs.availability-zone", "a"))),
        runtime,
        Optional.of(folder.resolve("instance")));
  }

  @AfterEach
  void close() {
    agent.close();
    manager.close();
    http.close();
  }

  private JsonNode awaitStatus(String task, String status) {
    await()
        .atMost(Duration.ofMinutes(2))
        .until(() -> describe(task).path("lastStatus").asString("").equals(status));
    return describe(task);
  }

  private JsonNode describe(String task) {
    return ecs.call("DescribeTasks", "{'tasks': ['%s']}".formatted(task)).path("tasks").path(0);
  }

  private JsonNode remaining(int resource) {
    JsonNode instances = ecs.call("ListContainerInstances", "{}").path("containerInstanceArns");
    return ecs.call("DescribeContainerInstances", "{'containerInstances': %s}".formatted(instances))
        .path("containerInstances")
        .path(0)
        .path("remainingResources")
        .path(resource);
  }

  @Test
  void anAgentIsReadyOnlyWhenItsInstanceCanTakeTasks() throws Exception {
    List<URI> managers = List.of(URI.create("http://127.0.0.1:" + manager.port()));
    try (Agent second = fresh(managers, "default");
        Agent misled = fresh(managers, "no-such-cluster")) {
      assertThat(second.awaitReady(Duration.ZERO)).isFalse();
      second.start();
      assertThat(second.awaitReady(Duration.ofMinutes(2))).isTrue();
      assertThat(connected()).isEqualTo(2);
      misled.start();
      assertThatThrownBy(() -> misled.awaitReady(Duration.ofMinutes(2)))
          .hasMessageContaining("ClusterNotFound");
    }
  }

  private Agent fresh(List<URI> managers, String cluster) {
    return new Agent(
        new ManagerClient(http.client(), managers),
        new Agent.Machine(cluster, 1_024, 1_000, List.of()),
        new ProcessRuntime(folder.resolve(cluster), Duration.ZERO),
        Optional.empty());
  }

  @Test
  void aTaskRunsUntilItIsStoppedAndThenItsRoomIsFree() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'server', 'containerDefinitions': [
          {'name': 'web', 'image': 'any', 'cpu': 1000, 'memory': 500, 'command': ['sleep', '600'],
           'portMappings': [{'containerPort': 80, 'hostPort': 8080}, {'containerPort': 81}]}]}
        """);
    JsonNode started = ecs.call("RunTask", "{'taskDefinition': 'server', 'count': 2}");
    assertThat(started.path("tasks").size()).isEqualTo(1);
    assertThat(started.path("failures").path(0).path("reason").asString())
        .isEqualTo("RESOURCE:CPU");
    String task = started.path("tasks").path(0).path("taskArn").asString();
    JsonNode running = awaitStatus(task, "RUNNING");
    assertThat(running.path("containers").path(0).path("networkBindings").path(0).toString())
        .isEqualTo(
            """
            {"bindIP":"127.0.0.1","containerPort":80,"hostPort":8080,"protocol":"tcp"}\
            """);
    assertThat(remaining(0).path("integerValue").asInt()).isEqualTo(24);
    assertThat(remaining(2).path("stringSetValue").toString()).isEqualTo("[\"22\",\"8080\"]");

    ecs.call("StopTask", "{'task': '%s', 'reason': 'enough'}".formatted(task));
    JsonNode stopped = awaitStatus(task, "STOPPED");
    assertThat(stopped.path("stoppedReason").asString()).isEqualTo("enough");
    assertThat(stopped.path("containers").path(0).path("exitCode").asInt()).isEqualTo(143);
    assertThat(remaining(0).path("integerValue").asInt()).isEqualTo(1_024);
    assertThat(remaining(2).path("stringSetValue").toString()).isEqualTo("[\"22\"]");
    JsonNode cluster = ecs.call("DescribeClusters", "{}").path("clusters").path(0);
    assertThat(cluster.path("runningTasksCount").asInt()).isZero();
    assertThat(cluster.path("pendingTasksCount").asInt()).isZero();
  }

  @Test
  void overridesChangeWhatATaskTakes() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'large', 'containerDefinitions': [
          {'name': 'main', 'image': 'any', 'cpu': 2000, 'memory': 5000,
           'command': ['sleep', '600']}]}
        """);
    String smaller =
        """
        {'taskDefinition': 'large', 'overrides': {'containerOverrides': [
          {'name': 'main', 'cpu': 100, 'memory': 200}]}, 'clientToken': 'once'}
        """;
    assertThat(ecs.call("RunTask", "{'taskDefinition': 'large'}").path("tasks").size()).isZero();
    assertThat(ecs.error("RunTask", smaller.replace("200", "1"))).contains("at least 4 MiB");
    String task = ecs.run(smaller);
    assertThat(ecs.run(smaller)).as("the same request").isEqualTo(task);
    assertThat(remaining(0).path("integerValue").asInt()).isEqualTo(924);
    assertThat(remaining(1).path("integerValue").asInt()).isEqualTo(800);
    ecs.call("StopTask", "{'task': '%s'}".formatted(task));
    awaitStatus(task, "STOPPED");
    assertThat(remaining(0).path("integerValue").asInt()).isEqualTo(1_024);
    assertThat(remaining(1).path("integerValue").asInt()).isEqualTo(1_000);
  }

  @Test
  void whatIsNotEssentialNeedNotStart() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'pair', 'containerDefinitions': [
          {'name': 'extra', 'image': 'any', 'memory': 50, 'essential': false,
           'command': ['/no/such/program']},
          {'name': 'main', 'image': 'any', 'memory': 50, 'command': ['sleep', '600']}]}
        """);
    String task = ecs.run("{'taskDefinition': 'pair'}");
    JsonNode extra = awaitStatus(task, "RUNNING").path("containers").path(0);
    assertThat(extra.path("lastStatus").asString()).isEqualTo("STOPPED");
    assertThat(extra.path("reason").asString()).startsWith("CannotStartContainerError");
  }

  @Test
  void aTaskEndsWithItsEssentialContainerAndTheOthersWithIt() throws Exception {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'job', 'containerDefinitions': [
          {'name': 'work', 'image': 'any', 'memory': 50, 'entryPoint': ['sh', '-c'],
           'command': ['echo $WHO; exit 3'], 'environment': [{'name': 'WHO', 'value': 'nobody'}]},
          {'name': 'log', 'image': 'none', 'memory': 50, 'essential': false}]}
        """);
    JsonNode started =
        ecs.call(
            "RunTask",
            """
            {'taskDefinition': 'job', 'overrides': {'containerOverrides': [
              {'name': 'work', 'environment': [{'name': 'WHO', 'value': 'you'}]}]}}
            """);
    String task = started.path("tasks").path(0).path("taskArn").asString();
    JsonNode stopped = awaitStatus(task, "STOPPED");
    assertThat(stopped.path("stoppedReason").asString())
        .isEqualTo("Essential container in task exited");
    assertThat(stopped.path("containers").values())
        .extracting(container -> container.path("exitCode").asInt())
        .containsExactly(3, 143);
    String id = task.substring(task.lastIndexOf('/') + 1);
    assertThat(Files.readString(folder.resolve("tasks").resolve(id).resolve("work/output")))
        .isEqualTo("you\n");
  }

  @Test
  void eventsTellWhatDescriptionsTold() throws Exception {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'short', 'containerDefinitions': [
          {'name': 'main', 'image': 'any', 'memory': 50, 'command': ['true']}]}
        """);
    String task = ecs.run("{'taskDefinition': 'short'}");
    JsonNode stopped = awaitStatus(task, "STOPPED");
    List<JsonNode> told = new ArrayList<>();
    try (Stream<String> lines = ecs.events("after=0")) {
      lines
          .map(EcsClient::json)
          .filter(event -> event.path("resources").path(0).asString("").equals(task))
          .takeWhile(event -> {
            told.add(event.path("detail"));
            return !event.path("detail").path("lastStatus").asString("").equals("STOPPED");
          })
          .forEach(event ->
              assertThat(event.path("detail-type").asString()).isEqualTo("ECS Task State Change"));
    }
    assertThat(told.getFirst().path("lastStatus").asString()).isEqualTo("PENDING");
    assertThat(told.getLast().path("version")).isEqualTo(stopped.path("version"));
    assertThat(told.getLast().path("containers")).isEqualTo(stopped.path("containers"));
  }

  @Test
  void anAgentWithAKeyServesAManagerThatLetsNobodyElseIn() {
    try (Manager strict = manager.another(Map.of("KEY", "secret"))) {
      List<URI> endpoint = List.of(URI.create("http://127.0.0.1:" + strict.port()));
      Optional<Signer> signer = Optional.of(new Signer("KEY", "secret", "us-east-1"));
      Agent signing =
          new Agent(
              new ManagerClient(http.client(), endpoint, signer),
              new Agent.Machine("default", 1, 1, List.of()),
              new ProcessRuntime(folder.resolve("other-tasks"), Duration.ofSeconds(5)),
              Optional.empty());
      signing.start();
      await().until(() -> connected() == 2);
      signing.close();
    }
  }

  @Test
  void anAgentThatComesBackIsTheSameInstanceAndTellsWhatItHasLost() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'long', 'containerDefinitions': [
          {'name': 'main', 'image': 'any', 'memory': 50, 'command': ['sleep', '600']}]}
        """);
    String task = ecs.run("{'taskDefinition': 'long'}");
    awaitStatus(task, "RUNNING");
    agent.close();
    await().until(() -> connected() == 0);
    startAgent(1_000);
    assertThat(awaitStatus(task, "STOPPED").path("containers").path(0).path("reason").asString())
        .startsWith("ContainerVanishedError");
    assertThat(ecs.call("ListContainerInstances", "{}").path("containerInstanceArns")).hasSize(1);
  }

  @Test
  void aMachineComesBackWithAnotherAmountOfMemoryAlsoWhereItsTasksHadMore() throws Exception {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'large', 'containerDefinitions': [
          {'name': 'main', 'image': 'any', 'memory': 700, 'command': ['sleep', '600']}]}
        """);
    String task = ecs.run("{'taskDefinition': 'large'}");
    awaitStatus(task, "RUNNING");
    for (int memory : new int[] {500, 1_500}) {
      agent.close();
      await().until(() -> connected() == 0);
      startAgent(memory);
      await()
          .atMost(Duration.ofMinutes(2))
          .until(() -> remaining(1).path("integerValue").asInt() == memory);
    }
    assertThat(ecs.call("ListContainerInstances", "{}").path("containerInstanceArns")).hasSize(1);
    try (OrdinalClient store = OrdinalClient.connect(manager.storeAddresses());
        Auditor auditor = Auditor.start(store, Promises.NONE)) {
      assertThat(auditor.violations()).isEmpty();
    }
  }

  @Test
  void whoeverTakesAnInstanceAwayByForceGivesUpItsTasks() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'many', 'containerDefinitions': [
          {'name': 'main', 'image': 'any', 'memory': 10,
           'command': ['sh', '-c', 'sleep 600 & wait']}]}
        """);
    JsonNode started = ecs.call("RunTask", "{'taskDefinition': 'many', 'count': 3}");
    String instance = started.path("tasks").path(0).path("containerInstanceArn").asString();
    assertThat(
            ecs.error(
                "DeregisterContainerInstance", "{'containerInstance': '%s'}".formatted(instance)))
        .isEqualTo("400 InvalidParameterException: Found running tasks on the instance.");
    ecs.call(
        "DeregisterContainerInstance",
        "{'containerInstance': '%s', 'force': true}".formatted(instance));
    JsonNode given = describe(started.path("tasks").path(0).path("taskArn").asString());
    assertThat(given.path("lastStatus").asString()).isEqualTo("STOPPED");
    assertThat(given.path("stoppedReason").asString())
        .isEqualTo("Container instance deregistration forced by user");
    ecs.call("DeleteCluster", "{'cluster': 'default'}");
  }

  @Test
  void aProgramThatDoesNotExistIsToldAsTheReason() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'typo', 'containerDefinitions': [
          {'name': 'main', 'image': 'any', 'memory': 50, 'command': ['slep']}]}
        """);
    String task = ecs.run("{'taskDefinition': 'typo'}");
    JsonNode stopped = awaitStatus(task, "STOPPED");
    assertThat(stopped.path("stoppedReason").asString())
        .startsWith("Task failed to start: container main: CannotStartContainerError: ");
    assertThat(stopped.path("containers").path(0).path("reason").asString())
        .startsWith("CannotStartContainerError: ")
        .contains("slep");
  }
}
