package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.engine.Engine;
import dev.ordinal.engine.TaskRequests;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.testing.EcsClient;
import dev.ordinal.manager.testing.FakeInstance;
import dev.ordinal.manager.testing.TestManager;
import dev.ordinal.testbed.Http;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.WebSocket;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Tasks and instances, as clients and agents see them. */
class TaskApiIT {
  private static final String ARN = "arn:aws:ecs:us-east-1:012345678910:";

  @TempDir private static Path folder;
  private static TestManager manager;
  private static EcsClient ecs;
  private static FakeInstance instance;

  @AfterAll
  static void stop() {
    instance.close();
    manager.close();
  }

  @BeforeAll
  static void start() {
    manager = TestManager.start(folder);
    ecs = new EcsClient(manager.port());
    ecs.call("CreateCluster", "{}");
    instance = new FakeInstance(manager.port(), "default", "");
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'job', 'containerDefinitions': [{'name': 'main', 'image': 'i', 'memory': 8}]}
        """);
  }

  private static JsonNode task(String arn) {
    return ecs.call("DescribeTasks", "{'tasks': ['%s']}".formatted(arn)).at("/tasks/0");
  }

  private static void report(String task, String fields) {
    ecs.call("SubmitTaskStateChange", "{'task': '%s', %s}".formatted(task, fields));
  }

  /** A task with two checked containers, of which only {@code main} is essential. */
  private static String checkedTask() {
    ecs.call(
        "RegisterTaskDefinition",
        """
        {'family': 'checked', 'memory': '16', 'containerDefinitions': [
          {'name': 'main', 'image': 'i', 'healthCheck': {'command': ['CMD', 'true']}},
          {'name': 'side', 'image': 'i', 'healthCheck': {'command': ['CMD', 'true']},
           'essential': false}]}
        """);
    return ecs.run("{'taskDefinition': 'checked'}");
  }

  @Test
  void aBatchStoresTheReportsOfEachTaskInTheirOrder() {
    String brief = ecs.run("{'taskDefinition': 'job'}");
    String lasting = ecs.run("{'taskDefinition': 'job'}");
    String batch =
        """
        {'reports': [{'task': '%1$s', 'status': 'RUNNING'}, {'task': 'gone', 'status': 'STOPPED'},
                     {'task': '%2$s', 'status': 'RUNNING'}, {'task': '%1$s', 'status': 'STOPPED'}]}
        """
            .formatted(brief, lasting);

    assertThat(ecs.call("SubmitTaskStateChanges", batch)).hasToString("{\"failed\":[]}");

    assertThat(task(lasting).path("lastStatus").asString()).isEqualTo("RUNNING");
    assertThat(task(brief).path("stopCode").asString()).isEqualTo("EssentialContainerExited");
    assertThat(task(brief).has("startedAt")).isTrue();
  }

  @Test
  void aNewStoreHasLongArns() {
    JsonNode task = task(ecs.run("{'taskDefinition': 'job'}"));
    assertThat(instance.arn()).matches(ARN + "container-instance/default/[^/]+");
    assertThat(task.path("containerInstanceArn").asString()).isEqualTo(instance.arn());
    String arn = task.path("taskArn").asString();
    assertThat(arn).matches(ARN + "task/default/[^/]+");
    assertThat(task.at("/containers/0/containerArn").asString())
        .startsWith(arn.replace(":task/", ":container/") + "/");
    assertThat(task(arn.replace("default/", ""))).isEqualTo(task);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          StopTask                      | 'task': 'TASK'
          DescribeTasks                 | 'tasks': ['TASK']
          GetTaskProtection             | 'tasks': ['TASK']
          ListTasks                     | 'containerInstance': 'HOST'
          StartTask                     | 'taskDefinition': 'job', 'containerInstances': ['HOST']
          DeregisterContainerInstance   | 'containerInstance': 'HOST', 'force': true
          DescribeContainerInstances    | 'containerInstances': ['HOST']
          UpdateContainerInstancesState | 'containerInstances': ['HOST'], 'status': 'DRAINING'
          PutAttributes                 | 'attributes': [{'name': 'a', 'targetId': 'HOST'}]
          """)
  void anArnOfAnotherClusterIsRefused(String operation, String fields) {
    String arns =
        fields
            .replace("TASK", ecs.run("{'taskDefinition': 'job'}"))
            .replace("HOST", instance.arn());
    assertThat(
            ecs.error(
                operation,
                "{'cluster': 'default', %s}".formatted(arns.replace("/default/", "/other/"))))
        .endsWith("is for cluster other, but the request is for cluster default.");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          DeleteCluster       | 'cluster': 'ARN:cluster/default'
          DescribeClusters    | 'clusters': ['default', 'ARN:cluster/default']
          UpdateService       | 'service': 'ARN:service/default/web', 'desiredCount': 0
          StopTask            | 'task': 'ARN:task/1'
          ListTagsForResource | 'resourceArn': 'ARN:cluster/default'
          """)
  void anArnOfAnotherRegionOrAccountIsRefused(String operation, String fields) {
    for (String realm : new String[] {"eu-west-1:012345678910", "us-east-1:111122223333"}) {
      assertThat(ecs.error(operation, "{" + fields.replace("ARN", "arn:aws:ecs:" + realm) + "}"))
          .contains("InvalidParameterException", "this manager serves us-east-1 and 012345678910");
    }
  }

  @Test
  void anArnWithoutAnAccountIsOfThisOne() {
    assertThat(
            ecs.call("DescribeClusters", "{'clusters': ['arn:aws:ecs:us-east-1::cluster/default']}")
                .path("clusters"))
        .hasSize(1);
  }

  @Test
  void arnsThatWereGivenWithAnotherRegionStayValid() {
    Realm other = new Realm("ap-south-1", "1");
    try (ClusterStore store = ClusterStore.connect(manager.storeAddresses(), "scheduler")) {
      TaskDefinition job = store.current().usableDefinition("job");
      TaskTemplate tasks = TaskTemplate.of("default", job, PlacementRules.of("g", job), null);
      var _ = new TaskRequests(new Engine(store, other)).start(tasks, List.of("far"), false);
    }
    JsonNode task = task("far");
    assertThat(task.path("taskArn").asString()).contains("ap-south-1");
    String stop =
        "{'cluster': %s, 'task': %s}".formatted(task.path("clusterArn"), task.path("taskArn"));
    assertThat(ecs.call("StopTask", stop).at("/task/desiredStatus").asString())
        .isEqualTo("STOPPED");
  }

  @Test
  void aTokenWithAnotherRequestIsAConflict() {
    String request = "{'taskDefinition': 'job', 'clientToken': 'night', 'count': %d}";
    String first = ecs.run(request.formatted(1));
    assertThat(ecs.run(request.formatted(1))).isEqualTo(first);
    assertThat(ecs.error("RunTask", request.formatted(2))).contains("400 ConflictException", first);
    assertThat(ecs.error("RunTask", request.formatted(1).replace("job", "job:1")))
        .contains("400 ConflictException");
    assertThat(task(first).toString()).doesNotContain("night");
  }

  @Test
  void aTaskIsDescribedWithWhatWasRequestedAndReported() {
    String arn =
        ecs.run(
            """
            {'taskDefinition': 'job', 'startedBy': 'ECS Deploy', 'launchType': 'EXTERNAL',
             'referenceId': 'r-1', 'overrides': {'executionRoleArn': 'role-1'},
             'networkConfiguration': {'awsvpcConfiguration': {'subnets': ['subnet-1']}}}
            """);
    report(
        arn,
        """
        'status': 'RUNNING', 'pullStartedAt': 1.5, 'containers': [
          {'containerName': 'main', 'status': 'RUNNING', 'runtimeId': 'c0', 'imageDigest': 'd0'}]
        """);
    ecs.call("StopTask", "{'task': '%s'}".formatted(arn));
    JsonNode task = task(arn);
    assertThat(task.toString())
        .contains("ECS Deploy", "r-1", "role-1", "subnet-1", "rack-1", "x86_64", "c0", "d0");
    assertThat(task.path("pullStartedAt").asDouble()).isEqualTo(1.5);
    assertThat(task.propertyNames())
        .contains("stoppingAt", "attachments", "tags", "healthStatus", "connectivity");
    assertThat(task.at("/containers/0").propertyNames())
        .contains("image", "cpu", "memory", "healthStatus", "networkInterfaces");
    String list = "{'launchType': '%s', 'desiredStatus': 'STOPPED', 'startedBy': 'ECS Deploy'}";
    assertThat(ecs.call("ListTasks", list.formatted("EXTERNAL")).toString()).contains(arn);
    assertThat(ecs.call("ListTasks", list.formatted("EC2")).toString()).doesNotContain(arn);
    assertThat(ecs.error("ListTasks", "{'serviceName': 'typo'}")).contains("ServiceNotFound");
  }

  @Test
  void onlyEssentialContainersDecideTheHealthAndAnEndedOneIsShownAtOnce() {
    String arn = checkedTask();
    report(
        arn,
        """
        'status': 'RUNNING', 'containers': [
          {'containerName': 'side', 'status': 'STOPPED', 'exitCode': 5,
           'healthStatus': 'UNHEALTHY'}]
        """);
    assertThat(task(arn).at("/containers/1/exitCode").asInt()).isEqualTo(5);
    assertThat(task(arn).path("healthStatus").asString()).isEqualTo("UNKNOWN");
    for (String health : List.of("HEALTHY", "UNHEALTHY")) {
      report(
          arn, "'containers': [{'containerName': 'main', 'healthStatus': '%s'}]".formatted(health));
      assertThat(task(arn).path("healthStatus").asString()).isEqualTo(health);
    }
    assertThat(task(arn).path("lastStatus").asString()).isEqualTo("RUNNING");
  }

  @Test
  void amazonsAgentReportsHealthOnItsTelemetrySocket() {
    String arn = checkedTask();
    Http http = new Http();
    try {
      URI uri = URI.create("ws://127.0.0.1:%d/tcs/ws".formatted(manager.port()));
      WebSocket socket =
          http.client().newWebSocketBuilder().buildAsync(uri, new WebSocket.Listener() {}).join();
      for (String health : List.of("HEALTHY", "UNHEALTHY")) {
        String frame =
            """
            {"type": "PublishHealthRequest", "message": {"metadata": {"cluster": "default"},
             "tasks": [{"taskArn": "%s", "containers": [
               {"containerName": "main", "healthStatus": "%s", "statusSince": 1}]}]}}
            """
                .formatted(arn, health);
        WebSocket _ = socket.sendText(frame, true).join();
        Awaitility.await().until(() -> task(arn).path("healthStatus").asString().equals(health));
      }
    } finally {
      http.close();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          RUNNING | Task failed to start | null | EssentialContainerExited Task was lost
          PENDING | Task failed to start | null | TaskFailedToStart Task failed to start
          PENDING | ''                   | null | TaskFailedToStart Task failed to start
          PENDING | ''                   | 0    | EssentialContainerExited Essential container
          RUNNING | Out of memory        | 137  | EssentialContainerExited Out of memory
          """)
  void aTaskThatRanHasNotFailedToStart(String status, String reason, String exit, String told) {
    String arn = ecs.run("{'taskDefinition': 'job'}");
    report(arn, "'status': '%s'".formatted(status));
    report(
        arn,
        """
        'status': 'STOPPED', 'reason': '%s',
        'containers': [{'containerName': 'main', 'status': 'STOPPED', 'exitCode': %s}]
        """
            .formatted(reason, exit));
    JsonNode task = task(arn);
    assertThat(task.path("stopCode").asString() + " " + task.path("stoppedReason").asString())
        .startsWith(told);
  }

  @Test
  void aTaskThatFailedToStartHasTheReasonOfItsContainer() {
    String arn = ecs.run("{'taskDefinition': 'job'}");
    report(
        arn,
        """
        'status': 'STOPPED', 'reason': 'Task failed to start',
        'containers': [{'containerName': 'main', 'status': 'STOPPED', 'reason': 'no image'}]
        """);
    assertThat(task(arn).path("stoppedReason").asString())
        .isEqualTo("Task failed to start: container main: no image");
  }

  @Test
  void onlyTheTaskOfAServiceIsProtectedAndOnlyUntilItsTime() {
    String update = "{'cluster': 'default', 'tasks': ['%s'], 'protectionEnabled': %s}";
    assertThat(
            ecs.call(
                    "UpdateTaskProtection",
                    update.formatted(ecs.run("{'taskDefinition': 'job'}"), true))
                .at("/failures/0/reason")
                .asString())
        .isEqualTo("TASK_NOT_VALID");
    try (ClusterStore store = ClusterStore.connect(manager.storeAddresses(), "test")) {
      TaskDefinition job = store.current().usableDefinition("job");
      TaskTemplate tasks =
          TaskTemplate.of(
              "default", job, PlacementRules.of("service:s", job, List.of(), List.of()), null);
      assertThat(
              new TaskRequests(new Engine(store, manager.realm()))
                  .start(tasks, List.of("busy"), false)
                  .tasks())
          .hasSize(1);
      ecs.call("UpdateTaskProtection", update.formatted("busy", true));
      String get = "{'cluster': 'default', 'tasks': ['busy']}";
      JsonNode told = ecs.call("GetTaskProtection", get).at("/protectedTasks/0");
      long end = told.path("expirationDate").asDecimal().movePointRight(3).longValue();
      assertThat(store.current().protection("default", "busy", new Moment(end - 1_000)))
          .isPresent();
      assertThat(store.current().protection("default", "busy", new Moment(end + 1_000))).isEmpty();
      ecs.call("UpdateTaskProtection", update.formatted("busy", false));
      assertThat(
              ecs.call("GetTaskProtection", get)
                  .at("/protectedTasks/0/protectionEnabled")
                  .asBoolean(true))
          .isFalse();
    }
  }

  @Test
  void amazonsAgentNamesItsVersionWhenItConnectsAndLeavesNoGhosts() {
    assertThat(
            ecs.call("ListContainerInstances", "{'filter': 'agentVersion >= 1.90.0'}").toString())
        .contains(instance.arn());
    String register = "{'containerInstanceArn': 'gone', 'totalResources': [], 'clientToken': 't'}";
    assertThat(ecs.error("RegisterContainerInstance", register))
        .contains("ClientException", "gone is inactive");
    assertThat(ecs.call("ListContainerInstances", "{}").path("containerInstanceArns")).hasSize(1);
  }

  @Test
  void aRegistrationWithATokenCreatesOneInstance() {
    ecs.call("CreateCluster", "{'clusterName': 'tokens'}");
    String register = "{'cluster': 'tokens', 'totalResources': [], 'clientToken': 't'}";
    ecs.call("RegisterContainerInstance", register);
    ecs.call("RegisterContainerInstance", register);
    assertThat(
            ecs.call("ListContainerInstances", "{'cluster': 'tokens'}")
                .path("containerInstanceArns"))
        .hasSize(1);
  }

  @Test
  void emptyOverridesOfTerraformLeaveTheSizeAsDefined() {
    String arn =
        ecs.run(
            """
            {'taskDefinition': 'job', 'overrides': {'cpu': '', 'memory': '', 'containerOverrides': [
              {'name': 'main', 'cpu': 0, 'memory': 0, 'memoryReservation': 0}]}}
            """);
    assertThat(task(arn).path("memory").asString()).isEqualTo("8");
  }

  @Test
  void answersHaveADate() throws Exception {
    try (Http http = new Http()) {
      HttpRequest request =
          HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + manager.port())).build();
      assertThat(http.send(request).headers().firstValue("Date").orElseThrow())
          .matches("\\w{3}, \\d\\d \\w{3} \\d{4} \\d\\d:\\d\\d:\\d\\d GMT");
    }
  }
}
