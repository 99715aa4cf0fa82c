package dev.ordinal.manager.history;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.common.collect.Sets;
import dev.ordinal.batch.JobChanges;
import dev.ordinal.batch.Jobs;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.client.Value;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.Round;
import dev.ordinal.engine.work.ItemResult;
import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Wish;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.EndedTask;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.TaskRemoval;
import dev.ordinal.manager.catalog.UsageRows;
import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.inspect.Summaries;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.inspect.TaskSummary;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Preemptor;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.usage.Usage;
import dev.ordinal.manager.usage.UsageReport;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.testkit.JobProgress;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedManager;
import dev.ordinal.testkit.SimulatedScheduler;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Ended work leaves memory, and everything that asks for it still finds it. */
@Tag("cluster")
class ArchiveIT {
  private static final String CLUSTER = "default";
  private static final Choice ANYWHERE = Choice.by(new Strategy.FirstFit());

  private final SimulatedCluster cluster = SimulatedCluster.builder().managers(2).start();

  @BeforeEach
  void prepare() {
    cluster.addInstances(4, 32 * 1_024, 65_536);
    cluster.define("short", 1_024, 2_048);
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(2)));
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  @Test
  void onlyTheLatestEndsStayInMemoryAndEachCountsOnceUnderFaults() {
    cluster.jobs().submit("sweep", JobSpec.of("short", 1_500).withShare("lab"));
    cluster.advanceUntil(() -> cluster.jobs().progress("sweep").succeeded() > 1_000);
    for (int round = 0; round < 12; round++) {
      SimulatedManager manager = cluster.managers().get(round % 2);
      manager.loseNextAnswer();
      cluster.advance(Duration.ofSeconds(6));
      manager.crash();
      manager.restart();
    }
    finish("sweep");
    cluster.advance(Duration.ofMinutes(1));

    assertThat(cluster.catalog().tasks(CLUSTER).count()).isBetween(1_000L, 1_099L);
    assertThat(cluster.catalog().view().scan(KeyRange.prefix(Keys.ROOT)))
        .noneMatch(row -> row.key().startsWith(ArchiveKeys.ROOT));
    List<Task> all = cluster.tasks();
    assertThat(all).hasSize(1_500);
    Usage used = usage();
    assertThat(used.attempts()).isEqualTo(1_500);
    assertThat(used.allocated().cpu())
        .isEqualTo(
            all.stream()
                .mapToLong(task -> 1_024 * (task.stoppedMillis() - task.createdAt().millis()))
                .sum());

    assertThatASearchLeavesFewTasksInMemory();

    cluster.advance(Duration.ofDays(3));
    assertThat(cluster.tasks()).isEmpty();
    assertThat(Archive.size(cluster.catalog(), ArchiveKeys.BYTES)).isZero();
    assertThat(archivedKeys()).allMatch(key -> key.contains("/usage/"));
    assertThat(usage()).isEqualTo(used);
  }

  private void assertThatASearchLeavesFewTasksInMemory() {
    // A few tasks stay in memory, so that they expire from there.
    new TaskRemoval(DirectStore.beside(cluster.store()))
        .archive(EndedTask.in(cluster.catalog(), CLUSTER).skip(10).toList());
    cluster.advance(Duration.ofSeconds(1));
    Set<Task> parsed = Sets.newIdentityHashSet();
    parsed.addAll(cluster.tasks());

    assertThat(parsed).hasSize(1_500);
    assertThat(cluster.tasks().stream().filter(parsed::contains).count())
        .isLessThanOrEqualTo(1_024 + 10);
  }

  @Test
  void theApiFindsAnArchivedTaskAndItsTokenStartsNoOther() {
    Map<String, ?> request =
        Map.of(
            "taskDefinition",
            "short",
            "clientToken",
            "once",
            "tags",
            List.of(Map.of("key", "team", "value", "vision")));
    String arn = cluster.call("RunTask", request).at("/tasks/0/taskArn").asString();
    cluster.advance(Duration.ofSeconds(10));
    archiveAll();

    assertThat(
            cluster
                .call("DescribeTasks", Map.of("tasks", List.of(arn), "include", List.of("TAGS")))
                .toString())
        .contains("STOPPED", "vision");
    assertThat(cluster.call("ListTasks", Map.of("desiredStatus", "STOPPED")).toString())
        .contains(arn);
    assertThat(cluster.call("ListTagsForResource", Map.of("resourceArn", arn)).toString())
        .contains("vision");
    assertThat(cluster.call("StopTask", Map.of("task", arn)).at("/task/lastStatus").asString())
        .isEqualTo("STOPPED");
    assertThat(cluster.call("RunTask", request).at("/tasks/0/lastStatus").asString())
        .isEqualTo("STOPPED");
    assertThat(cluster.catalog().tasks(CLUSTER)).isEmpty();
    assertThat(
            TaskSelection.of(
                    cluster.catalog(), null, Realm.name(Realm.Kind.TASK, arn).substring(0, 8))
                .tasks())
        .hasSize(1);
    assertThatThrownBy(() ->
            cluster.call("UntagResource", Map.of("resourceArn", arn, "tagKeys", List.of("team"))))
        .hasMessageContaining("is archived");
  }

  @Test
  void aListingGoesOnIntoTheArchive() {
    cluster.jobs().submit("sweep", JobSpec.of("short", 150));
    finish("sweep");
    archiveAll();
    for (String name : Arrays.asList(null, "sweep")) {
      assertThat(list(name, 120).rows()).hasSize(120);
      assertThat(list(name, 120).hasMore()).isTrue();
      assertThat(list(name, 150).rows()).hasSize(150).doesNotHaveDuplicates();
      assertThat(list(name, 150).hasMore()).isFalse();
    }
  }

  private Summaries<TaskSummary> list(@Nullable String name, int limit) {
    return TaskSummary.list(
        new Inspector(cluster.catalog(), now()),
        new TaskSummary.Query(null, name, null, null, null, limit));
  }

  @Test
  void aWishRunsOnceAndItsPolicyStillSeesItsTasks() {
    AtomicInteger visible = new AtomicInteger();
    Policy policy =
        seen -> {
          visible.set(seen.tasks(CLUSTER, "scheduler:mine").size());
          return List.of(Wish.run("step", "short", ANYWHERE).times(3));
        };
    SimulatedScheduler scheduler = cluster.schedule("mine", policy);
    cluster.advance(Duration.ofSeconds(10));
    archiveAll();
    scheduler.crash();
    scheduler.restart();
    cluster.advance(Duration.ofMinutes(1));
    assertThat(visible).hasValue(3);
    assertThat(usage().attempts()).isEqualTo(3);
    assertThat(cluster.catalog().schedulers()).allMatch(each -> each.conflicts().isEmpty());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aManagerWithAFastClockLetsNoWishRunAgain(boolean isArchived) {
    Policy policy = _ -> List.of(Wish.run("step", "short", ANYWHERE));
    SimulatedScheduler scheduler = cluster.schedule("mine", policy);
    cluster.advance(Duration.ofSeconds(10));
    if (isArchived) {
      archiveAll();
    }
    cluster.managers().getFirst().setClockError(Duration.ofDays(30));
    cluster.advance(Duration.ofSeconds(70));
    cluster.managers().getFirst().restart();
    scheduler.restart();
    cluster.advance(Duration.ofSeconds(30));
    assertThat(cluster.tasks()).isEmpty();
    assertThat(usage().attempts()).isOne();
  }

  @Test
  void aSchedulerThatWasAwayFindsTheEndsInTheArchive() {
    cluster.jobs().submit("pair", JobSpec.gang("short", 2));
    cluster.advanceUntil(() -> cluster.running().size() == 2);
    cluster.batchScheduler().crash();
    cluster.advance(Duration.ofSeconds(10));
    archiveAll();
    cluster.batchScheduler().restart();
    finish("pair");
    assertThat(cluster.jobs().tasks("pair")).hasSize(2);
  }

  @Test
  void theOldestRecordsGoWhenTheArchiveIsTooLarge() {
    for (String job : List.of("old", "new")) {
      cluster.jobs().submit(job, JobSpec.of("short", 10));
      finish(job);
      archiveAll();
    }
    long bytes = Archive.size(cluster.catalog(), ArchiveKeys.BYTES);
    assertThat(EarlyDeletion.warning(cluster.catalog())).isEmpty();
    var _ = cluster.store().change(new ArchiveLimit(bytes - 1)::writeTo);
    cluster.advance(Duration.ofSeconds(20));
    assertThat(cluster.tasks()).hasSize(10).allMatch(task -> task.group().equals("job:new"));
    assertThat(usage().attempts()).isEqualTo(20);
    assertThat(EarlyDeletion.warning(cluster.catalog())).isPresent();
    cluster.advance(Duration.ofHours(26));
    assertThat(EarlyDeletion.warning(cluster.catalog())).isEmpty();
  }

  @Test
  void useIsSplitAtMidnightAndAPreemptedAttemptIsLost() {
    cluster.taskBehavior(_ -> TaskBehavior.endless());
    cluster.skipTo(cluster.now().truncatedTo(ChronoUnit.DAYS).plus(Duration.ofHours(46)));
    cluster.shares().pause("jobs");
    cluster.jobs().submit("train", JobSpec.of("short", 1));
    cluster.advance(Duration.ofHours(1));
    cluster.shares().resume("jobs");
    cluster.advance(Duration.ofHours(3));
    String id = cluster.running().getFirst().id();
    cluster
        .store()
        .update(draft -> draft.stop(CLUSTER, id, new Preemptor("job:x", "x", 900).reason()));
    cluster.advance(Duration.ofHours(1));
    archiveAll();
    assertThat(UsageReport.of(UsageRows.read(cluster.catalog(), CLUSTER, now(), 7)).days())
        .map(day ->
            List.of(
                day.attempts(),
                Math.round(day.hours().cpu()),
                Math.round(day.hours().memory()),
                Math.round(day.lostHours().cpu()),
                Math.round(day.waitSeconds() / 3_600)))
        .containsExactly(List.of(1L, 1L, 2L, 1L, 1L), List.of(1L, 3L, 6L, 2L, 0L));
  }

  @ParameterizedTest
  @CsvSource({"0, 64", "7, 128", "1, 66"})
  void pastUseOrdersTheSharesUntilItHasDecayed(int halfLifeDays, int ofNewcomer) {
    var _ =
        new Jobs(cluster.store(), cluster::now)
            .change(CLUSTER, old -> old.withHalfLifeDays(halfLifeDays));
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofHours(10)));
    cluster.jobs().submit("earlier", JobSpec.of("short", 50).withShare("regular"));
    cluster.advance(Duration.ofDays(8));
    cluster.shares().pause("jobs");
    Stream.of("regular", "newcomer")
        .forEach(share -> cluster.jobs().submit(share, JobSpec.of("short", 200).withShare(share)));
    cluster.shares().resume("jobs");
    cluster.advanceUntil(() -> cluster.running().size() == 128);
    assertThat(cluster.jobs().progress("newcomer").started()).isEqualTo(ofNewcomer);
  }

  private void finish(String job) {
    cluster.advanceUntil(
        () -> cluster.jobs().progress(job).status() == JobProgress.Status.SUCCEEDED);
  }

  private void archiveAll() {
    new TaskRemoval(DirectStore.beside(cluster.store()))
        .archive(EndedTask.in(cluster.catalog(), CLUSTER).toList());
    cluster.advance(Duration.ofSeconds(1));
  }

  private Moment now() {
    return new Moment(cluster.now().toEpochMilli());
  }

  private Usage usage() {
    return UsageRows.read(cluster.catalog(), CLUSTER, now(), 30).sums().values().stream()
        .reduce(Usage.NONE, Usage::plus);
  }

  private Stream<String> archivedKeys() {
    return cluster
        .client()
        .snapshot()
        .scan(KeyRange.prefix(ArchiveKeys.ROOT))
        .map(row -> row.key().text())
        .filter(key -> !key.contains("/changes/"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aTaskThatAnImportBringsBackCountsOnce(boolean endsAnew) {
    cluster.jobs().submit("one", JobSpec.of("short", 1));
    finish("one");
    Row row = cluster.catalog().view().scan(Keys.TASKS.under()).findAny().orElseThrow();
    archiveAll();
    Value back =
        endsAnew
            ? Value.of(row.value().text().replaceAll("(?<=stoppedAt\":)\\d+", "" + now().millis()))
            : row.value();
    cluster.store().update(draft -> draft.writes().put(row.key(), back));
    assertThat(cluster.tasks()).hasSize(1);
    archiveAll();
    assertThat(usage().attempts()).isOne();
  }

  @Test
  void theCountersFollowADeletionByHand() {
    cluster.jobs().submit("one", JobSpec.of("short", 1));
    finish("one");
    archiveAll();
    cluster
        .client()
        .commit(Transaction.blind().deleteRange(KeyRange.prefix(ArchiveKeys.ROOT)).build());
    cluster.advance(Duration.ofSeconds(10));
    assertThat(Archive.size(cluster.catalog(), ArchiveKeys.BYTES)).isZero();
  }

  @Test
  void anItemWhoseTaskIsArchivedIsObsolete() {
    TaskDefinition definition = cluster.catalog().usableDefinition("short");
    TaskTemplate template =
        TaskTemplate.of(CLUSTER, definition, PlacementRules.of("mine", definition), null);
    Where where = new Where.Planned(cluster.instances().getFirst().id(), false);
    WorkItem item =
        WorkItem.of("once", List.of(new NewTask(template, TaskTemplate.id("once", 0), where)));
    for (Class<?> result : List.of(ItemResult.Committed.class, ItemResult.Obsolete.class)) {
      Round round = new Engine(cluster.store(), cluster.realm()).round(CLUSTER);
      var _ = round.offer(item);
      assertThat(round.finish()).singleElement().isInstanceOf(result);
      cluster.advance(Duration.ofSeconds(10));
      archiveAll();
    }
  }

  @Test
  void anArchivedTaskKeepsItsDeletedDefinition() {
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofHours(30)));
    cluster.call("RunTask", Map.of("taskDefinition", "short"));
    cluster.call("DeregisterTaskDefinition", Map.of("taskDefinition", "short:1"));
    cluster.call("DeleteTaskDefinitions", Map.of("taskDefinitions", List.of("short:1")));
    cluster.advance(Duration.ofHours(31));
    archiveAll();
    assertThat(cluster.store().forget(new Moment(now().millis() - Duration.ofDays(1).toMillis())))
        .isZero();
    assertThat(cluster.catalog().definitions()).hasSize(1);
    assertThat(cluster.store().forget(now())).isOne();
    assertThat(cluster.catalog().definitions()).isEmpty();
  }

  @Test
  void aListingHasArchivedTasksThatWereNeverPlaced() {
    cluster.define("whole", 32 * 1_024, 16);
    cluster
        .call("RunTask", Map.of("taskDefinition", "whole", "count", 5, "launchType", "FARGATE"))
        .path("tasks")
        .valueStream()
        .toList()
        .reversed()
        .forEach(task -> cluster.call("StopTask", Map.of("task", task.path("taskArn").asString())));
    cluster.advance(Duration.ofSeconds(10));
    archiveAll();
    assertThat(list(null, 10).rows())
        .hasSize(5)
        .filteredOn(row -> row.instance().isEmpty())
        .hasSize(1);
  }

  @Test
  void aRetriedJobWaitsFromItsRetry() {
    cluster.taskBehavior(_ -> TaskBehavior.endless());
    cluster.jobs().submit("train", JobSpec.of("short", 1));
    cluster.advance(Duration.ofHours(10));
    Jobs jobs = new Jobs(cluster.store(), cluster::now);
    jobs.cancel("train");
    cluster.advance(Duration.ofHours(5));
    assertThat(new JobChanges(jobs).retry("train")).isOne();
    cluster.advance(Duration.ofMinutes(1));
    assertThat(usage().attempts()).isEqualTo(2);
    assertThat(UsageReport.of(UsageRows.read(cluster.catalog(), CLUSTER, now(), 7)).days())
        .allMatch(day -> day.waitSeconds() < 120);
  }

  @Test
  void aRepeatedTokenGetsAnAnswerIfTheCounterOfTheArchiveIsDeleted() {
    Map<String, ?> request = Map.of("taskDefinition", "short", "clientToken", "once");
    cluster.call("RunTask", request);
    cluster.advance(Duration.ofSeconds(10));
    archiveAll();
    cluster.store().update(draft -> draft.writes().delete(ArchiveKeys.BYTES));
    assertThatThrownBy(() -> cluster.call("RunTask", request))
        .hasMessageContaining("another clientToken");
  }
}
