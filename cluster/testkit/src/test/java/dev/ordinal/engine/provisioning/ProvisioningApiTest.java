package dev.ordinal.engine.provisioning;

import static dev.ordinal.engine.provisioning.Requests.field;
import static dev.ordinal.engine.provisioning.Requests.ids;
import static dev.ordinal.engine.provisioning.Requests.tag;
import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.api.EventLines;
import dev.ordinal.manager.catalog.Transition;
import dev.ordinal.manager.catalog.TransitionFollower;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.inspect.TaskSummary;
import dev.ordinal.manager.model.EventFormat;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** What the API says about a task that waits. */
@OrdinalTest
class ProvisioningApiTest {
  private final SimulatedCluster cluster;
  private final Requests ecs;

  ProvisioningApiTest(SimulatedCluster cluster) {
    this.cluster = cluster;
    this.ecs = new Requests(cluster);
  }

  private JsonNode runWith(String fields) {
    return ecs.call("RunTask", "{'taskDefinition': 'c256'%s}".formatted(fields));
  }

  private JsonNode runOn(String provider) {
    return runWith(
        ", 'capacityProviderStrategy': [{'capacityProvider': '%s'}]".formatted(provider));
  }

  @Test
  void onlyFargateAndManagedScalingWaitUnlessTheClusterSaysSo() {
    ecs.fill(256);
    for (String status : List.of("ENABLED", "DISABLED")) {
      ecs.call(
          "CreateCapacityProvider",
          """
          {'name': '%1$s', 'autoScalingGroupProvider':
            {'autoScalingGroupArn': 'any', 'managedScaling': {'status': '%1$s'}}}\
          """
              .formatted(status));
    }
    ecs.call(
        "PutClusterCapacityProviders",
        "{'cluster': 'default', 'capacityProviders': ['ENABLED', 'DISABLED'],"
            + " 'defaultCapacityProviderStrategy': []}");

    assertThat(List.of(ecs.run("c256", ""), runOn("FARGATE_SPOT"), runOn("ENABLED")))
        .allSatisfy(answer -> {
          assertThat(field(answer, "lastStatus")).containsExactly("PROVISIONING");
          assertThat(answer.path("failures")).isEmpty();
        });
    assertThat(List.of(runWith(""), runWith(", 'launchType': 'EC2'"), runOn("DISABLED")))
        .extracting(answer -> answer.at("/failures/0/reason").asString())
        .containsOnly("RESOURCE:CPU");

    ecs.limit(true, 60, 10);
    assertThat(field(runWith(""), "lastStatus")).containsExactly("PROVISIONING");
    String start =
        "{'taskDefinition': 'c256', 'containerInstances': ['%s']}"
            .formatted(cluster.instances().getFirst().id());
    assertThat(ecs.call("StartTask", start).path("failures")).hasSize(1);
    assertThat(ecs.waiting()).isEqualTo(4);
  }

  @Test
  void aTaskKeepsItsIdentityAndItsRequestThroughTheWait() {
    String id =
        ecs.one(
            "c256",
            """
            , 'startedBy': 'me',
            'overrides': {'cpu': '300',
              'containerOverrides': [{'name': 'c256', 'command': ['go']}]},
            'tags': [{'key': 'ordinal:time-limit', 'value': '1h'},
              {'key': 'ordinal:lost-after', 'value': '2m'},
              {'key': 'ordinal:share', 'value': 'team'}]
            """);
    JsonNode waiting = ecs.describe(id);
    assertThat(waiting.path("desiredStatus").asString()).isEqualTo("RUNNING");
    assertThat(waiting.has("containerInstanceArn")).isFalse();
    assertThat(waiting.path("tags")).hasSize(3);
    assertThat(cluster.tasks()).isEmpty();
    assertThat(ecs.why(id)).contains("The cluster has no container instances");

    ecs.call("PutAccountSetting", "{'name': 'taskLongArnFormat', 'value': 'disabled'}");
    ecs.call("DeregisterTaskDefinition", "{'taskDefinition': 'c256:1'}");
    ecs.call("DeleteTaskDefinitions", "{'taskDefinitions': ['c256:1']}");
    cluster.advance(Duration.ofMinutes(5));
    int _ = cluster.store().forget(new Moment(cluster.now().toEpochMilli()));
    cluster.taskBehavior(_ -> TaskBehavior.endless().startsIn(Duration.ofSeconds(20)));
    cluster.addInstance(InstanceSpec.of(300, 100));
    cluster.settle();

    assertThat(ecs.why(id)).contains("has been pending").doesNotContain("min");
    JsonNode placed = ecs.describe(id);
    for (String same :
        List.of(
            "/taskArn",
            "/createdAt",
            "/tags",
            "/overrides",
            "/cpu",
            "/startedBy",
            "/launchType",
            "/containers/0/containerArn")) {
      assertThat(placed.at(same)).as(same).isEqualTo(waiting.requiredAt(same));
    }
    assertThat(placed.has("waitedSince")).isFalse();
    Task task = cluster.tasks().getFirst();
    assertThat(task.limits()).isEqualTo(new TaskLimits(3_600L, 120L));
    assertThat(task.entitlement().share()).isEqualTo("team");
    assertThat(ecs.waiting()).isZero();
  }

  @Test
  void overridesOfTheLargestSizeSurviveTheWait() {
    ecs.call(
        "RegisterTaskDefinition",
        "{'family': 'pair', 'containerDefinitions': [{'name': 'a', 'image': 'i', 'memory': 10},"
            + " {'name': 'b', 'image': 'i', 'memory': 10}]}");
    String overrides =
        ", 'overrides': {'containerOverrides': [{'name': 'a', 'command': ['%s']}]}"
            .formatted("x".repeat(8_160));
    String id = ecs.one("pair", overrides);
    cluster.addInstance(InstanceSpec.of(256, 100));
    cluster.settle();
    assertThat(ecs.statuses(id)).containsExactly("RUNNING");
  }

  private List<String> list(String filter) {
    List<String> ids = new ArrayList<>();
    String token = "";
    do {
      JsonNode page =
          ecs.call("ListTasks", "{'maxResults': 2, 'nextToken': '%s'%s}".formatted(token, filter));
      page.path("taskArns").forEach(arn -> ids.add(Realm.name(Realm.Kind.TASK, arn.asString())));
      token = page.path("nextToken").asString("");
    } while (!token.isEmpty());
    return ids;
  }

  @Test
  void listsAndCountsIncludeWaitingTasks() {
    List<String> running = ecs.fill(768);
    List<String> waiting = ids(ecs.run("c512", ", 'count': 4, 'startedBy': 'me'"));
    String stopped = ecs.one("c512", "");
    ecs.stop(stopped);

    List<String> live = Stream.concat(running.stream(), waiting.stream()).sorted().toList();
    assertThat(list("")).isEqualTo(live);
    assertThat(list(", 'launchType': 'FARGATE'")).isEqualTo(live);
    assertThat(list(", 'launchType': 'EC2'")).isEmpty();
    assertThat(list(", 'family': 'c512'")).containsExactlyInAnyOrderElementsOf(waiting);
    assertThat(list(", 'startedBy': 'me'")).containsExactlyInAnyOrderElementsOf(waiting);
    assertThat(list(", 'desiredStatus': 'STOPPED'")).containsExactly(stopped);
    assertThat(list(", 'containerInstance': '%s'".formatted(cluster.instances().getFirst().id())))
        .containsExactlyInAnyOrderElementsOf(running);
    JsonNode described =
        ecs.call("DescribeClusters", "{'include': ['STATISTICS']}").at("/clusters/0");
    assertThat(described.path("pendingTasksCount").asInt()).isEqualTo(4);
    assertThat(described.path("statistics").toString())
        .contains("pendingFargateTasksCount\",\"value\":\"4");

    Inspector inspector =
        new Inspector(cluster.catalog(), new Moment(cluster.now().toEpochMilli()));
    assertThat(
            TaskSummary.list(inspector, new TaskSummary.Query(null, null, null, "c512", null, null))
                .rows())
        .extracting(row -> row.statusWord() + ": " + row.note())
        .containsOnly("PROVISIONING: no room", "STOPPED: Task stopped by user")
        .hasSize(5);
    assertThat(ecs.why("scheduler:run-task"))
        .contains("RunTask has 4 tasks waiting", "too little CPU");
  }

  @Test
  void aStoppedTaskNeverStartsAndIsForgottenLater() {
    String id = ecs.one("c256", ", 'clientToken': 't'");
    assertThat(ecs.error("DeleteCluster", "{'cluster': 'default'}"))
        .startsWith("ClusterContainsTasksException");
    JsonNode stopped =
        ecs.call("StopTask", "{'task': '%s', 'reason': 'enough'}".formatted(id)).path("task");
    assertThat(Stream.of("/lastStatus", "/stopCode", "/stoppedReason", "/containers/0/lastStatus"))
        .map(path -> stopped.at(path).asString())
        .containsExactly("STOPPED", "UserInitiated", "enough", "STOPPED");
    assertThat(ecs.call("StopTask", "{'task': '%s'}".formatted(id)).path("task"))
        .isEqualTo(stopped);

    cluster.addInstance(InstanceSpec.of(256, 100));
    assertThat(field(ecs.run("c256", ", 'clientToken': 't'"), "lastStatus"))
        .containsExactly("STOPPED");
    cluster.settle();
    assertThat(cluster.tasks()).isEmpty();
    assertThat(ecs.why(id)).contains("before it had an instance: enough");
    assertThat(cluster.store().forget(new Moment(cluster.now().toEpochMilli()))).isOne();
    assertThat(ecs.describe(id).isMissingNode()).isTrue();
  }

  @Test
  void aTokenReturnsTheSameTasksInEveryState() {
    String first = ecs.fill(256).getFirst();
    String request = ", 'clientToken': 't', 'count': 2";
    List<String> ids = ids(ecs.run("c256", request));
    assertThat(ids(ecs.run("c256", request))).hasSize(2).isEqualTo(ids);
    assertThat(ecs.error("RunTask", "{'taskDefinition': 'c512', 'clientToken': 't'}"))
        .startsWith("ConflictException");

    ecs.stop(first);
    JsonNode again = ecs.run("c256", request);
    assertThat(ids(again)).isEqualTo(ids);
    assertThat(field(again, "lastStatus")).containsExactlyInAnyOrder("RUNNING", "PROVISIONING");
    assertThat(ecs.waiting()).isOne();
  }

  @Test
  void tagsCanChangeDuringTheWait() {
    String id = ecs.one("c256", tag("a", "1"));
    String resource = "{'resourceArn': '%s'".formatted(ecs.describe(id).path("taskArn").asString());
    ecs.call("TagResource", resource + tag("b", "2") + "}");
    ecs.call("UntagResource", resource + ", 'tagKeys': ['a']}");
    assertThat(ecs.error("TagResource", resource + tag("ordinal:precedence", "900") + "}"))
        .contains("cannot be changed");
    assertThat(ecs.error("TagResource", resource + tag("ordinal:time-limit", "soon") + "}"))
        .contains("ordinal:time-limit");
    JsonNode tags = ecs.call("ListTagsForResource", resource + "}");
    assertThat(tags.findValuesAsString("key")).containsExactly("b");
    assertThat(
            ecs.call("GetTaskProtection", "{'cluster': 'default', 'tasks': ['%s']}".formatted(id))
                .at("/failures/0/reason")
                .asString())
        .isEqualTo("TASK_NOT_VALID");

    cluster.addInstance(InstanceSpec.of(256, 100));
    cluster.settle();
    assertThat(ecs.statuses(id)).containsExactly("RUNNING");
    assertThat(ecs.call("ListTagsForResource", resource + "}")).isEqualTo(tags);
  }

  @Test
  void eventsTellTheWaitAndItsEndWithRisingVersions() {
    List<JsonNode> events = new ArrayList<>();
    EventLines lines = new EventLines(EventFormat.CLOUDWATCH, cluster.realm());
    TransitionFollower follower =
        new TransitionFollower() {
          @Override
          public void committed(Transition transition) {
            lines
                .of(transition.changed(), new Moment(0))
                .forEach(line -> events.add(JsonMapper.shared().readTree(line).path("detail")));
          }

          @Override
          public void ended(RuntimeException why) {}
        };
    List<String> ids;
    try (var _ = cluster.store().follow(cluster.catalog().order(), follower)) {
      ids = ids(ecs.run("c256", ", 'count': 2"));
      ecs.stop(ids.getLast());
      cluster.addInstance(InstanceSpec.of(256, 100));
      cluster.settle();
    }

    Function<String, List<JsonNode>> of =
        id ->
            events.stream()
                .filter(event -> event.path("taskArn").asString("").endsWith(id))
                .toList();
    assertThat(
            of.apply(ids.getFirst()).stream()
                .map(event -> event.path("lastStatus").asString())
                .distinct())
        .containsExactly("PROVISIONING", "PENDING", "RUNNING");
    assertThat(of.apply(ids.getLast()))
        .map(event -> event.path("lastStatus").asString())
        .containsExactly("PROVISIONING", "STOPPED");
    assertThat(ids)
        .allSatisfy(id ->
            assertThat(of.apply(id))
                .map(event -> event.path("version").asLong())
                .isSorted()
                .doesNotHaveDuplicates());
  }
}
