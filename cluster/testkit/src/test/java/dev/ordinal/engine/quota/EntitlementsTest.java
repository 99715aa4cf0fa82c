package dev.ordinal.engine.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.kit.Wish;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.ApiContext;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.api.EcsApi;
import dev.ordinal.manager.catalog.Premises;
import dev.ordinal.manager.inspect.ShareReport;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Preemptor;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Tags;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EntitlementsTest {
  private final SharedCluster shared = SharedCluster.start(4_000);
  private final SimulatedCluster cluster = shared.cluster();

  @AfterEach
  void close() {
    shared.close();
  }

  @Test
  void everySchedulerGivesItsTasksAPrecedenceAndAShare() {
    shared.serve("part", 1, "shop");
    shared.call(
        "CreateService",
        "{'serviceName': 'logs', 'taskDefinition': 'part', 'schedulingStrategy': 'DAEMON'}");
    shared.call("RunTask", "{'taskDefinition': 'part', 'group': 'daemon:false'}");
    cluster.schedule("mine", _ -> List.of(SharedCluster.wish("w").withPrecedence(7)));
    cluster
        .jobs()
        .submit("work", JobSpec.of("part", 1).withPriority(5).withShare("lab").withPrecedence(150));
    assertThat(shared.running())
        .extracting(Task::entitlement)
        .containsExactlyInAnyOrder(
            new Entitlement(300, 0, "shop", "services"),
            new Entitlement(400, 0, "default", "services"),
            new Entitlement(200, 0, "default", "run-task"),
            new Entitlement(7, 0, "mine", "mine"),
            new Entitlement(150, 5, "lab", "jobs"));
  }

  @Test
  void aLaterTagAppliesToAServiceAndIsRefusedElsewhere() {
    shared.serve("part", 1, "a");
    Task first = shared.running().getFirst();
    String service = cluster.catalog().service("default", "web").orElseThrow().serviceArn();
    for (String arn : List.of(first.taskArn(), first.taskDefinitionArn(), first.clusterArn())) {
      assertThatThrownBy(() -> tag(arn, "b")).hasMessageContaining("Set them on a service");
    }
    assertThatThrownBy(() -> tag(service, "b/c")).hasMessageContaining("not 'b/c'");
    tag(service, "b");
    shared.call("UpdateService", "{'service': 'web', 'desiredCount': 2}");
    assertThat(shared.running())
        .extracting(task -> task.entitlement().share())
        .containsExactlyInAnyOrder("a", "b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ordinal:precedance", "Ordinal:Share"})
  void aMisspeltKeyIsRefusedUnlessItIsStored(String key) {
    assertThatThrownBy(() ->
            shared.call(
                "RunTask", "{'taskDefinition': 'part', 'tags': [{'key': '%s'}]}".formatted(key)))
        .hasMessageContainingAll(key, "ordinal:precedence, ordinal:share");
    List<Tag> stored = List.of(new Tag(key, "1"));
    assertThat(Tags.with(stored, List.of(new Tag("ordinal:team", "a")))).containsAll(stored);
    assertThat(Tags.without(stored, List.of(key))).isEmpty();
  }

  private void tag(String arn, String share) {
    shared.call(
        "TagResource",
        "{'resourceArn': '%s', 'tags': %s}".formatted(arn, SharedCluster.tags(share)));
  }

  @ParameterizedTest
  @ValueSource(strings = {"RunTask", "CreateService"})
  void aShareAndAHigherPrecedenceNeedRights(String operation) {
    assertThatThrownBy(() -> asTeam(operation, "share", "theirs"))
        .hasMessageContaining("--use-share theirs");
    assertThatThrownBy(() -> asTeam(operation, "precedence", "401"))
        .hasMessageContaining("--use-precedence 401");
    assertThatThrownBy(() -> asTeam(operation, "precedence", "high"))
        .hasMessageContaining("0 to 1000");
    asTeam(operation, "share", "ours");
    asTeam(operation, "precedence", "350");
    asTeam(operation, "precedence", "job");
    assertThat(shared.running()).hasSize(3);
  }

  @Test
  void aServiceInAnotherShareCannotBeScaled() {
    shared.serve("part", 1, "theirs");
    assertThatThrownBy(() -> asTeam("UpdateService", "{'service': 'web', 'desiredCount': 9}"))
        .hasMessageContaining("--use-share theirs");
  }

  private void asTeam(String operation, String tag, String value) {
    String more =
        operation.equals("RunTask")
            ? ""
            : ", 'serviceName': 's%s', 'desiredCount': 1".formatted(value);
    asTeam(
        operation,
        "{'taskDefinition': 'part', 'tags': [{'key': 'ordinal:%s', 'value': '%s'}]%s}"
            .formatted(tag, value, more));
  }

  private void asTeam(String operation, String body) {
    List<String> grants =
        List.of(
            ClusterRight.WRITE_CLUSTER.prefix("default"),
            ClusterRight.READ_FAMILY.prefix("*"),
            ClusterRight.USE_SHARE.prefix("ours"),
            ClusterRight.USE_PRECEDENCE.prefix("daemon"));
    var _ =
        new EcsApi(new ApiContext(cluster.store(), cluster.realm(), cluster::now, 10))
            .answer(
                operation,
                body.replace('\'', '"'),
                new ApiRequest(body, "", 0, new Rights("team", grants, grants)));
  }

  @Test
  void aWishToStopNamesItsSchedulerAndSparesProtectedTasks() {
    shared.serve("part", 2, "shop");
    List<Task> tasks = shared.running();
    cluster.call(
        "UpdateTaskProtection",
        Map.of(
            "cluster",
            "default",
            "tasks",
            List.of(tasks.getFirst().id()),
            "protectionEnabled",
            true));
    cluster.schedule(
        "rival",
        seen -> seen.tasks("default", tasks.stream().map(Task::id)).<Wish>map(Wish::stop).toList());
    assertThat(shared.running()).extracting(Task::id).contains(tasks.getFirst().id());
    assertThat(shared.why("scheduler:rival")).contains("protected");
    assertThat(ShareReport.of(cluster.catalog(), "default").preemptions())
        .singleElement()
        .satisfies(victim -> {
          assertThat(victim.task()).isEqualTo(tasks.getLast().id());
          assertThat(victim.share()).isEqualTo("shop");
          assertThat(victim.by()).isEqualTo(new Preemptor("scheduler:rival", "rival", 200));
        });
  }

  @Test
  void stopTaskCannotPassForAPreemption() {
    shared.run("part", 1, "a");
    Map<String, String> request =
        Map.of(
            "task",
            shared.running().getFirst().id(),
            "reason",
            new Preemptor("service:web", "b", 300).reason());

    assertThatThrownBy(() -> cluster.call("StopTask", request))
        .hasMessageContaining("Choose another");
  }

  @Test
  void theReportFromTheIndexesEqualsThatOfAScan() {
    // Premises have no indexes.
    cluster.addInstance(InstanceSpec.of(4_000, 1_000));
    cluster.always(
        "equal",
        seen ->
            assertThat(ShareReport.of(seen, "default"))
                .usingRecursiveComparison()
                .ignoringCollectionOrder()
                .isEqualTo(ShareReport.of(new Premises(seen), "default")));
    shared.run("part", 3, "a");
    shared.serve("part", 2, "b");
    cluster.schedule(
        "rival",
        seen -> seen.liveTasks("default", "family:part").stream().<Wish>map(Wish::stop).toList());

    assertThat(shared.running()).hasSize(2);
    assertThat(ShareReport.of(cluster.catalog(), "default").preemptions()).hasSize(3);
    assertThat(ShareReport.whole(cluster.catalog(), "default"))
        .isEqualTo(ShareReport.of(cluster.catalog(), "default"));
  }
}
