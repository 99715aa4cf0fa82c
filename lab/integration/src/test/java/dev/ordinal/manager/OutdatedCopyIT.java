package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.client.Key;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.embedded.EmbeddedStore;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.TaskUpdates;
import dev.ordinal.manager.model.Conflict;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.testing.DirectApi;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/** Launches and reports begin on a manager's local copy, and are right even if that is behind. */
class OutdatedCopyIT {
  private static final Executor THREADS = Thread::startVirtualThread;

  @TempDir private static Path folder;
  private static EmbeddedStore store;
  private static DirectApi other;

  private DirectApi behind;
  private CompletableFuture<Void> thaw = new CompletableFuture<>();

  /** Of the test's cluster, and of its definition. */
  private String name;

  private String instance;

  @BeforeAll
  static void startStore() {
    store = EmbeddedStore.start(folder, 1);
    other = new DirectApi(store.addresses());
  }

  @AfterAll
  static void stopStore() {
    other.close();
    store.close();
  }

  @BeforeEach
  void start(TestInfo test) {
    name = test.getTestMethod().orElseThrow().getName();
    other.call("CreateCluster", "{'clusterName': '%s'}".formatted(name));
    other.define(name, 10);
    instance = other.addInstance(name, "a", 1_000);
    var _ = other.store().current();
    behind = new DirectApi(store.addresses());
  }

  @AfterEach
  void stop() {
    thaw.complete(null);
    behind.close();
  }

  private List<String> run(DirectApi api, int count) {
    return api.run(name, "'taskDefinition': '%s', 'count': %d".formatted(name, count));
  }

  private String request(String fields) {
    return "{'cluster': '" + name + "', " + fields + "}";
  }

  private Task task(String id) {
    return other.store().current().task(name, id).orElseThrow().value();
  }

  private static void until(Callable<Boolean> condition) {
    await().pollInterval(Duration.ofMillis(1)).until(condition);
  }

  /** Lets the copy catch up once the store has refused a launch. */
  private <T> T afterRefusal(Supplier<T> call) {
    CompletableFuture<T> answer = CompletableFuture.supplyAsync(call, THREADS);
    until(() -> behind.store().figures("", null).views().decisions() > 0);
    thaw.complete(null);
    return answer.join();
  }

  @Test
  void runTaskAnswersWithoutWaitingForTheCopy() {
    thaw = behind.freezeMirror();
    String fields = "'taskDefinition': '" + name + "', 'tags': [{'key': 'b'}, {'key': 'a'}]";
    var answered = behind.call("RunTask", request(fields)).at("/tasks/0");
    String task = "'tasks': [" + answered.path("taskArn") + "], 'include': ['TAGS']";
    assertThat(other.call("DescribeTasks", request(task)).at("/tasks/0").toString())
        .isEqualTo(answered.toString());
  }

  @Test
  void runTaskUsesARevisionThatItsCopyLacks() {
    thaw = behind.freezeMirror();
    other.define(name, 20);
    String id = afterRefusal(() -> run(behind, 1)).getFirst();
    assertThat(task(id).taskDefinitionArn()).endsWith(name + ":2");
  }

  @Test
  void aJobUsesARevisionThatItsCopyLacks() {
    thaw = behind.freezeMirror();
    other.define(name, 20);
    Job job =
        new Jobs(behind.store(), InstantSource.system())
            .submitIndependent(
                name,
                "job",
                _ -> {
                  thaw.complete(null); // The first attempt has its view by now.
                  return JobRequest.builder(name, name).build();
                });
    assertThat(job.request().taskDefinition()).endsWith(name + ":2");
  }

  @Test
  void runTaskRefusesADefinitionThatWasJustDeregistered() {
    thaw = behind.freezeMirror();
    other.call("DeregisterTaskDefinition", "{'taskDefinition': '%s:1'}".formatted(name));
    assertThatThrownBy(() -> afterRefusal(() -> run(behind, 1))).hasMessageContaining("not found");
    assertThat(other.store().current().tasks(name)).isEmpty();
  }

  @Test
  void runTaskAvoidsAnInstanceThatWasJustDrained() {
    thaw = behind.freezeMirror();
    other.call(
        "UpdateContainerInstancesState",
        request("'containerInstances': ['" + instance + "'], 'status': 'DRAINING'"));
    String fresh = other.addInstance(name, "a", 1_000);
    assertThat(task(afterRefusal(() -> run(behind, 1)).getFirst()).instanceId()).isEqualTo(fresh);
    assertThat(behind.store().figures("", null).conflicts()).containsOnlyKeys(Conflict.INSTANCE);
  }

  @Test
  void aStrategyCountsTheTasksOfAnotherManager() {
    other.addInstance(name, "b", 1_000);
    String spread =
        "'taskDefinition': '%s', 'placementStrategy': [{'type': 'spread', 'field': 'instanceId'}]";
    for (int round = 0; round < 10; round++) {
      String one = other.run(name, spread.formatted(name)).getFirst();
      String two = behind.run(name, spread.formatted(name)).getFirst();
      assertThat(task(one).instanceId()).isNotEqualTo(task(two).instanceId());
    }
  }

  @Test
  void aReportAboutATaskThatTheCopyLacksIsStored() {
    thaw = behind.freezeMirror();
    String id = run(other, 1).getFirst();
    CompletableFuture<Void> reported = report(id, "RUNNING");
    thaw.complete(null);
    reported.join();
    assertThat(task(id).isRunning()).isTrue();
  }

  @Test
  void reportsShareACommitAndKeepTheOrderOfEachTask() {
    List<String> ids = run(other, 10);
    TaskUpdates updates = behind.store().taskUpdates();
    thaw = behind.freezeMirror();
    // The next commit waits until the copy has this one.
    behind.report(name, ids.getFirst(), "RUNNING");
    other.call("StopTask", "{'cluster': '%s', 'task': '%s'}".formatted(name, ids.get(1)));
    List<CompletableFuture<Void>> reports = new ArrayList<>();
    ids.subList(1, 10).forEach(id -> reports.add(report(id, "RUNNING")));
    reports.add(report(ids.getLast(), "STOPPED"));
    thaw.complete(null);
    reports.forEach(CompletableFuture::join);

    assertThat(updates.stored()).isEqualTo(11);
    assertThat(updates.commits()).isEqualTo(3);
    assertThat(task(ids.get(1)).progress().lastStatus()).isEqualTo(TaskStatus.RUNNING);
    assertThat(task(ids.get(1)).progress().desiredStatus()).isEqualTo(TaskStatus.STOPPED);
    assertThat(task(ids.getLast()).progress().isStopped()).isTrue();
    assertThat(task(ids.getLast()).progress().startedAt()).isNotNull();
    assertThat(other.store().current().count(name, ClusterCounter.RUNNING)).isEqualTo(9);
    assertThat(other.store().current().count(name, ClusterCounter.PENDING)).isZero();
  }

  @Test
  void aReportThatFailsLeavesTheOthersOfItsCommitAlone() {
    String id = run(other, 1).getFirst();
    Key broken = Key.of("ecs/tasks/%s/broken".formatted(name));
    var _ = other.client().commit(Transaction.blind().put(broken, Value.of("no JSON")).build());
    thaw = behind.freezeMirror();
    CompletableFuture<Void> failing = report("broken", "RUNNING");
    CompletableFuture<Void> good = report(id, "RUNNING");
    thaw.complete(null);
    good.join();
    assertThatThrownBy(failing::join).hasMessageContaining("Unrecognized token");
    assertThat(task(id).isRunning()).isTrue();
  }

  /** Returns once the report is in the queue. */
  private CompletableFuture<Void> report(String id, String status) {
    TaskUpdates updates = behind.store().taskUpdates();
    int before = updates.waiting();
    CompletableFuture<Void> done =
        CompletableFuture.runAsync(() -> behind.report(name, id, status), THREADS);
    until(() -> done.isDone() || updates.waiting() > before);
    return done;
  }

  @Test
  void listingsContinueAfterTheirTokenWhateverTheirFilter() {
    other.addInstance(name, "b", 1_000);
    other.addInstance(name, "c", 1_000);
    List<String> all = run(other, 10).stream().sorted().toList();
    assertThat(pages("ListTasks", "", "taskArns")).isEqualTo(all);
    assertThat(pages("ListTasks", "'containerInstance': '%s',".formatted(instance), "taskArns"))
        .isEqualTo(all.stream().filter(id -> task(id).instanceId().equals(instance)).toList());
    assertThat(pages("ListContainerInstances", "", "containerInstanceArns")).hasSize(3).isSorted();
    // A token can be any text, such as "z/".
    String late = "{'cluster': '%s', 'nextToken': 'ei8'}".formatted(name);
    assertThat(other.call("ListTasks", late).path("taskArns")).isEmpty();
  }

  private List<String> pages(String operation, String filter, String field) {
    List<String> ids = new ArrayList<>();
    String token = "";
    do {
      var page =
          other.call(operation, request(filter + "'maxResults': 2, 'nextToken': '" + token + "'"));
      page.path(field).forEach(arn -> ids.add(DirectApi.id(arn)));
      token = page.path("nextToken").asString("");
    } while (!token.isEmpty() && ids.size() < 100);
    return ids;
  }
}
