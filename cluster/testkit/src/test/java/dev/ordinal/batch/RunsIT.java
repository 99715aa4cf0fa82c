package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.batch.model.BatchDetails;
import dev.ordinal.batch.model.Exit;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobRequestBuilder;
import dev.ordinal.batch.model.JobState.Status;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.engine.Engine;
import dev.ordinal.kit.Wish;
import dev.ordinal.manager.catalog.DirectStore;
import dev.ordinal.manager.catalog.EndedTask;
import dev.ordinal.manager.catalog.OutcomeRetention;
import dev.ordinal.manager.catalog.StoreClock;
import dev.ordinal.manager.catalog.TaskIndex;
import dev.ordinal.manager.catalog.TaskRemoval;
import dev.ordinal.manager.history.ArchiveLimit;
import dev.ordinal.manager.history.EarlyDeletion;
import dev.ordinal.manager.inspect.TaskSelection;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.manager.model.WorkOption;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.SimulatedScheduler;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.node.JsonNodeFactory;

/**
 * Runs keep their identity and their outcome. A task runs until the test ends it, and stops in 20
 * s.
 */
@Tag("cluster")
class RunsIT {
  @AutoClose
  private final SimulatedCluster cluster =
      SimulatedCluster.builder().shippedSchedulers(false).start();

  private final SimulatedScheduler scheduler = cluster.batchScheduler();
  private final Jobs jobs = new Jobs(cluster.store(), cluster::now);
  private final JobChanges changes = new JobChanges(jobs);

  @BeforeEach
  void prepare() {
    cluster.define("work", 8, 4);
    cluster.addInstances(1, 1_024, 1_000);
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(Duration.ofSeconds(20)));
  }

  private static JobRequestBuilder request() {
    return JobRequest.builder("default", "work");
  }

  private static JobRequestBuilder after(String... others) {
    return request().options(JobOptions.of(false, List.of(others), List.of(), List.of()));
  }

  private void submit(String name, JobRequestBuilder request) {
    jobs.submit(name, request.build());
    pass(2);
  }

  private void pass(int seconds) {
    cluster.advance(Duration.ofSeconds(seconds));
  }

  private void skip(Duration time) {
    cluster.skipTo(cluster.now().plus(time));
    pass(70);
  }

  private List<Task> running(String job) {
    return cluster.running().stream()
        .filter(task -> job.equals(task.startedBy()))
        .sorted(Comparator.comparing(task -> TaskSettings.numberOf(task).orElse(0)))
        .toList();
  }

  private void exit(String job, int code) {
    running(job).forEach(task -> cluster.exit(task.id(), code));
    pass(2);
  }

  private Status status(String job) {
    return jobs.job(job).status();
  }

  private void clean(String job) {
    jobs.forget(List.of(jobs.job(job)), Jobs.Progress.NONE);
  }

  private void rerun(String job) {
    jobs.submitAll(
        new BulkSubmission(jobs, new TreeMap<>(Map.of(job, request().build())), true).prepare(),
        Jobs.Progress.NONE);
  }

  private void schedule(String name, Schedule.Overlap overlap, JobRequestBuilder request) {
    new Schedules(jobs)
        .put(
            name,
            new Schedule.Timing("* * * * *", "UTC", Schedule.Missed.LATEST, overlap),
            request.build());
  }

  @Test
  void aFileNeitherClosesACycleNorRunsADeletedDependencyBesideItsDependant() {
    submit("a", request());
    submit("gate", request());
    submit("b", after("a", "gate"));
    exit("a", 0);
    assertThatThrownBy(
            () -> new BulkSubmission(jobs, new TreeMap<>(Map.of("a", after("b").build())), true))
        .hasMessageContaining("its own dependant");

    clean("a");
    var file = new TreeMap<>(Map.of("a", request().build(), "b", after("a", "gate").build()));
    assertThatThrownBy(() -> new BulkSubmission(jobs, file, true))
        .hasMessageContaining("Its dependency a was deleted");
  }

  @Test
  void aDependencyThatFailedFirstDecidesAlsoWithoutAScheduler() {
    scheduler.stop();
    submit("a", request());
    submit("b", after("a"));
    jobs.cancel("a");
    pass(1);

    assertThat(jobs.cancel("b").status()).isEqualTo(Status.FAILED);
  }

  @Test
  void aRerunThatFailedFirstDecidesAlsoWithoutAScheduler() {
    submit("a", request());
    exit("a", 0);
    scheduler.stop();
    submit("b", after("a"));
    rerun("a");
    jobs.cancel("a");
    pass(1);
    assertThat(jobs.cancel("b").status()).isEqualTo(Status.FAILED);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aDependantFailsAlsoIfItsDependencyRunsAgainBeforeASchedulerLooks(boolean isRetry) {
    scheduler.stop();
    submit("a", request());
    submit("b", after("a"));
    submit("large", after("a").count(202));
    jobs.cancel("a");

    if (isRetry) {
      changes.retry("a");
    } else {
      rerun("a");
    }

    assertThat(List.of(status("b"), status("large"))).containsOnly(Status.FAILED);
  }

  @Test
  void aRerunInAnotherShareIsRefusedWhileADependantRuns() {
    submit("a", request());
    submit("b", after("a"));
    exit("a", 0);

    var file = new TreeMap<>(Map.of("a", request().share("other").build()));
    assertThatThrownBy(() -> new BulkSubmission(jobs, file, true))
        .hasMessageContaining("its dependant b runs");
  }

  @Test
  void aFileDoesNotPinTheArchivedRunThatItReplaces() {
    submit("a", request());
    exit("a", 0);
    jobs.archive(List.of(jobs.job("a")));

    var file = new TreeMap<>(Map.of("a", request().build(), "b", after("a").build()));
    jobs.submitAll(new BulkSubmission(jobs, file, true).prepare(), Jobs.Progress.NONE);
    pass(1);

    assertThat(cluster.catalog().all(Dependencies.PINS))
        .containsExactly(new Dependencies.Pin(null));
  }

  @Test
  void aDependencyThatIsStoredByNameMeansNoYoungerJobOfAnotherShare() {
    submit("a", request());
    submit("b", after("a"));
    exit("a", 1);
    Job byName = jobs.job("b").job().withDependsOn(List.of());
    cluster.store().update(draft -> draft.put(Job.SHELF, "b", byName));
    clean("a");
    submit("a", request().share("other"));
    exit("a", 0);

    changes.retry("b");
    pass(2);

    assertThat(status("b")).isEqualTo(Status.FAILED);
  }

  @Test
  void anArrayEndsWhateverReasonAUserGivesForAStop() {
    submit("a", request().count(2).options(JobOptions.NONE.withArray(true)));
    String task = running("a").getFirst().id();
    cluster.call("StopTask", Map.of("task", task, "reason", Job.STOPPED_BY_SCHEDULER));
    pass(25);
    exit("a", 0);
    assertThat(status("a")).isEqualTo(Status.FAILED);
  }

  @Test
  void aScheduleSaysThatItsReplacedRunDoesNotStop() {
    schedule("s", Schedule.Overlap.REPLACE, request());
    pass(65);
    cluster.instances().getFirst().powerOff();
    pass(125);
    assertThat(Schedules.known(cluster.catalog(), "s").log().toString())
        .contains("had not stopped");
  }

  @Test
  void theMainNodeExplainsTheFailureOfAGangByAmazonsRules() {
    submit("gang", request().options(ofSubmitJob(true)).count(2).gang(true));
    cluster.exit(running("gang").getLast().id(), 3);
    pass(2);
    cluster.call("StopTask", Map.of("task", running("gang").getFirst().id()));
    pass(25);
    assertThat(jobs.job("gang").job().outcome().orElseThrow().reason()).startsWith("task 0 ");
  }

  @Test
  void aGangByAmazonsRulesDoesNotPayForTheDeadMachineOfAChild() {
    cluster.addInstances(1, 1_024, 1_000);
    submit(
        "gang",
        request()
            .options(ofSubmitJob(true))
            .count(2)
            .gang(true)
            .settings(TaskSettings.NONE.withCpu(1_024)));
    List<Task> nodes = running("gang");
    String dead = nodes.getLast().instanceId();
    cluster.instances().stream()
        .filter(each -> each.id().equals(dead))
        .forEach(SimulatedInstance::powerOff);
    cluster.exit(nodes.getFirst().id(), 1);
    pass(2);
    cluster.call("DeregisterContainerInstance", Map.of("containerInstance", dead, "force", true));
    pass(5);
    assertThat(jobs.job("gang").job().isOpen()).isTrue();
  }

  private static JobOptions ofSubmitJob(boolean hasAmazonRules) {
    Kept nothing = new Kept(JsonNodeFactory.instance.objectNode());
    return JobOptions.NONE.withBatch(
        new BatchDetails("a", List.of(), false, nothing, hasAmazonRules, 0));
  }

  @Test
  void anArrayFailsByIndexWhileItStillWaitsForAWholeJob() {
    submit("gate", request());
    submit(
        "parts", request().count(2).options(JobOptions.of(true, List.of(), List.of(), List.of())));
    submit(
        "next",
        request()
            .count(2)
            .options(JobOptions.of(true, List.of("gate"), List.of("parts"), List.of())));

    exit("parts", 1);

    assertThat(status("next")).isEqualTo(Status.FAILED);
    assertThatThrownBy(() -> changes.retry("next")).hasMessageContaining("batch retry parts next");
  }

  @Test
  void anOutcomeStaysAfterTheClockOfItsSchedulerHasJumpedAhead() {
    submit("a", request());
    scheduler.setClockError(Duration.ofDays(30));
    exit("a", 0);
    assertThat(status("a")).isEqualTo(Status.SUCCEEDED);
  }

  @Test
  void aDeadlineHoldsAfterTheClockOfItsSchedulerHasGoneBack() {
    scheduler.stop();
    Instant jump = cluster.now().plusSeconds(5);
    InstantSource clock =
        () -> cluster.now().minus(Duration.ofDays(cluster.now().isAfter(jump) ? 30 : 0));
    cluster.reconcile(
        "jobs",
        store -> new JobReconciler(new Engine(store, cluster.realm(), clock, new Random(1))));
    submit("a", request().deadlineSeconds(10));

    pass(35);

    assertThat(status("a")).isEqualTo(Status.LATE);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 102})
  void aRunEndsWhenItsTasksHaveStopped(int count) {
    submit("a", request().count(count));
    submit("b", after("a"));
    jobs.cancel("a");
    pass(10);
    assertThat(List.of(status("a"), status("b"))).containsExactly(Status.RUNNING, Status.WAITING);
    assertThatThrownBy(() -> changes.retry("a")).hasMessageContaining("not stopped yet");
    pass(15);
    assertThat(List.of(status("a"), status("b"))).containsExactly(Status.CANCELLED, Status.FAILED);
    assertThat(jobs.job("a").failures()).isZero();
  }

  @ParameterizedTest
  @CsvSource({
    "1, 5, 0, SUCCEEDED",
    "102, 5, 0, SUCCEEDED",
    "102, 5, 1, FAILED",
    "1, 40, 0, LATE",
    "1, 40, 1, LATE"
  })
  void recordedTimesDecideWhileNoSchedulerLooks(int count, int seconds, int code, Status result) {
    submit("a", request().count(count).deadlineSeconds(30));
    scheduler.crash();
    pass(seconds);
    exit("a", code);
    pass(30);
    jobs.cancel("a");
    scheduler.restart();
    cluster.advanceUntil(() -> jobs.job("a").job().isOver());
    assertThat(status("a")).isEqualTo(result);
  }

  @Test
  void aRerunHoldsItsDependantAgainAndHasOnlyItsOwnTasks() {
    submit("fetch", request());
    submit("report", after("fetch").settings(TaskSettings.NONE.withCpu(2_048)));
    exit("fetch", 0);
    rerun("fetch");
    cluster.addInstances(1, 4_096, 1_000);
    pass(5);
    assertThat(status("report")).isEqualTo(Status.WAITING);
    assertThat(TaskSelection.of(cluster.catalog(), null, "fetch").tasks())
        .isEqualTo(running("fetch"));
    exit("fetch", 0);
    assertThatThrownBy(() -> rerun("fetch")).hasMessageContaining("its dependant report runs");
  }

  @Test
  void aDependantKeepsTheOutcomeOfADeletedJobAndIgnoresItsNamesake() {
    cluster.jobs().submit("parts", JobSpec.array("work", 3));
    submit("model", request());
    cluster.jobs().submit("score", JobSpec.array("work", 3).afterEach("parts").after("model"));
    cluster.exit(running("parts").getFirst().id(), 1);
    pass(2);
    exit("parts", 0);
    clean("parts");
    submit("parts", request());
    exit("parts", 0);
    exit("model", 1);
    jobs.archive(List.of(jobs.job("score")));
    pass(70);
    changes.retry("model");
    changes.retry("score");
    pass(2);
    exit("model", 0);
    assertThat(running("score")).hasSize(2);
    exit("score", 0);
    List.of("score", "model").forEach(this::clean);
    pass(70);
    assertThat(cluster.catalog().all(Dependencies.PINS)).isEmpty();
  }

  @Test
  void anUnreadEndOutlivesItsExpiryAndTheOutcomeLastsAsSet() {
    var _ = cluster.store().change(new OutcomeRetention(Duration.ofDays(3).toSeconds())::writeTo);
    submit("a", request().retries(1));
    scheduler.crash();
    exit("a", 0);
    skip(Duration.ofDays(2));
    scheduler.restart();
    pass(70);
    assertThat(cluster.tasks()).isEmpty();
    assertThat(jobs.job("a").part(0).exit()).extracting(Exit::code).isEqualTo(0);
    skip(Duration.ofDays(1));
    assertThatThrownBy(() -> status("a")).hasMessageContaining("no job a");
  }

  @Test
  void aFullArchiveKeepsTheOutcomesOfJobsAndWishesLongest() {
    SimulatedScheduler policy =
        cluster.schedule(
            "mine",
            _ -> List.of(Wish.run("once", "work", fitting -> fitting.stream().findFirst())));
    submit("a", request().command(List.of("x".repeat(3_000))));
    exit("a", 7);
    exit("mine", 0);
    jobs.archive(List.of(jobs.job("a")));
    new TaskRemoval(DirectStore.beside(cluster.store()))
        .archive(EndedTask.in(cluster.catalog(), "default").toList());
    assertThat(jobs.job("a").job().request().command()).hasSize(1);
    var _ = cluster.store().change(new ArchiveLimit(2_000)::writeTo);
    pass(10);
    policy.restart();
    pass(30);
    assertThat(cluster.tasks()).isEmpty();
    assertThat(status("a")).isEqualTo(Status.FAILED);
    assertThatThrownBy(() -> changes.retry("a")).hasMessageContaining("Submit it again");
    assertThat(EarlyDeletion.hasLostOutcomes(cluster.catalog())).isFalse();
    var _ = cluster.store().change(new ArchiveLimit(1)::writeTo);
    pass(10);
    assertThat(EarlyDeletion.hasLostOutcomes(cluster.catalog())).isTrue();
  }

  @Test
  void aDeletedClusterEndsItsJobsAndSchedules() {
    scheduler.stop();
    cluster.call("CreateCluster", Map.of("clusterName", "old"));
    submit("a", request().cluster("old").count(200));
    schedule("s", Schedule.Overlap.SKIP, request().cluster("old"));
    cluster.call("DeleteCluster", Map.of("cluster", "old"));
    assertThat(status("a")).isEqualTo(Status.CANCELLED);
    assertThat(Schedules.of(cluster.catalog(), "old")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"SKIP, 55", "WAIT, 55", "REPLACE, 0"})
  void aScheduleStartsNoRunWhileAnotherStops(Schedule.Overlap overlap, int deadline) {
    cluster.always(
        "one run at a time",
        seen -> assertThat(TaskIndex.live(seen, "default")).hasSizeLessThan(2));
    schedule("s", overlap, request().deadlineSeconds(deadline));
    pass(210);
    assertThat(cluster.tasks()).hasSizeGreaterThan(1);
    String first = JobRows.heads(cluster.catalog(), "").findFirst().orElseThrow().name();
    assertThatThrownBy(() -> rerun(first)).hasMessageContaining("allows no overlap");
  }

  @ParameterizedTest
  @ValueSource(ints = {-30, 30})
  void aSchedulerWithAWrongClockFollowsTheStore(int days) {
    scheduler.stop();
    schedule("s", Schedule.Overlap.ALLOW, request().deadlineSeconds(3_600));
    cluster.reconcile(
        "jobs",
        own ->
            new JobReconciler(
                new Engine(
                    own,
                    cluster.realm(),
                    () -> cluster.now().plus(Duration.ofDays(days)),
                    new Random(1))));
    pass(150);
    assertThat(cluster.running()).hasSize(2);
    assertThat(Schedules.known(cluster.catalog(), "s").log().skips()).isZero();
  }

  @Test
  void aCommandWhoseClockIsBehindDoesNotMakeItsJobLate() {
    InstantSource behind = () -> cluster.now().minus(Duration.ofHours(1));
    new Jobs(cluster.store(), StoreClock.notBehind(cluster.store().client(), behind))
        .submit("a", request().deadlineSeconds(600).build());
    pass(2);
    assertThat(status("a")).isEqualTo(Status.RUNNING);
  }

  @Test
  void aNextTimeThatIsFarAheadIsCorrected() {
    schedule("s", Schedule.Overlap.ALLOW, request());
    Moment far = new Moment(cluster.now().plus(Duration.ofDays(30)).toEpochMilli());
    cluster
        .store()
        .update(draft -> draft.put(Schedule.SHELF, "s", Schedules.known(draft, "s").withNext(far)));
    pass(90);
    assertThat(cluster.running()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"true, SUCCEEDED, 1", "false, FAILED, 2"})
  void amazonsRulesHoldOnlyForNewJobs(boolean isNew, Status ofGang, int timeouts) {
    JobOptions options = ofSubmitJob(isNew);
    submit("slow", request().options(options).retries(1).limits(new TaskLimits(1L, null)));
    submit("gang", request().options(options).count(3).gang(true));
    cluster.exit(running("gang").getLast().id(), 1);
    pass(2);
    cluster.jobs().tasks("gang").stream()
        .filter(task -> TaskSettings.numberOf(task).orElseThrow() == 0)
        .forEach(main -> cluster.exit(main.id(), 0));
    pass(60);
    assertThat(status("gang")).isEqualTo(ofGang);
    assertThat(cluster.jobs().tasks("slow")).hasSize(timeouts);
  }

  @Test
  void aSequentialArrayRunsOneTaskAtATimeUntilOneFails() {
    cluster.always(
        "one task at a time",
        seen -> assertThat(TaskIndex.live(seen, "default")).hasSizeLessThan(2));
    cluster.taskBehavior(task ->
        TaskBehavior.exitsAfter(
            Duration.ofMillis(100), TaskSettings.numberOf(task).orElseThrow() == 101 ? 1 : 0));
    submit("a", request().count(205).options(JobOptions.NONE.withArray(true).withSequential(true)));
    cluster.advanceUntil(() -> status("a") == Status.FAILED);
    assertThat(cluster.tasks()).hasSize(102);
  }

  @Test
  void anOptionOfTheTableReachesTheTasksOfAllKindsOfWork() {
    WorkOption option = WorkOption.ENABLE_EXECUTE_COMMAND;
    cluster.jobs().submit("a", JobSpec.of("work", 1).withOption(option.field(), "true"));
    cluster.call(
        "RunTask",
        Map.of(
            "taskDefinition",
            "work",
            "tags",
            List.of(Map.of("key", option.tag(), "value", "true"))));
    cluster.schedule(
        "mine",
        _ ->
            List.of(
                Wish.run("w", "work", fitting -> fitting.stream().findFirst())
                    .withTag(option.tag(), "true")));
    pass(3);
    assertThat(cluster.running()).hasSize(3).allMatch(task -> task.setup().enableExecuteCommand());
  }
}
