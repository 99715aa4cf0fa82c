package dev.ordinal.batch.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.JobChanges;
import dev.ordinal.batch.JobDiagnosis;
import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.batch.policy.JobPlan;
import dev.ordinal.batch.policy.SchedulerState;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobProgress;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.SimulatedJobs;
import dev.ordinal.testkit.SimulatedScheduler;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Custom schedulers beside the shipped one. The instance has capacity for two tasks. */
@OrdinalTest
class JobPolicyTest {
  private static final JobSpec SHIPPED = JobSpec.of("work", 1);
  private static final JobSpec OWN = SHIPPED.withScheduler("mine");

  private SimulatedCluster cluster;
  private SimulatedJobs jobs;

  @BeforeEach
  void prepare(SimulatedCluster simulated) {
    cluster = simulated;
    jobs = cluster.jobs();
    cluster.define("work", 1_024, 10);
    cluster.addInstance(InstanceSpec.of(2_048, 100));
  }

  private static JobPlan startAll(SchedulerState state) {
    JobPlan plan = new JobPlan();
    state.jobs(Job.Phase.WAITING).forEach(plan::start);
    return plan;
  }

  /** Asks only when it sees capacity, so it is slower than the shipped scheduler. */
  private static JobPlan startInFreeRoom(SchedulerState state) {
    return state.instances().values().stream().anyMatch(each -> each.getFree().getCpu() > 0)
        ? startAll(state)
        : new JobPlan();
  }

  private void pass(int seconds) {
    cluster.advance(Duration.ofSeconds(seconds));
  }

  private String why(String job) {
    return String.join(
        " ",
        new JobDiagnosis()
            .diagnose(
                cluster.catalog(), cluster.name(), job, new Moment(cluster.now().toEpochMilli()))
            .orElseThrow()
            .sentences());
  }

  private List<String> starts() {
    return cluster.tasks().stream()
        .sorted(Comparator.comparingLong(task -> task.createdAt().millis()))
        .map(Task::startedBy)
        .toList();
  }

  @Test
  void jobsKeepTheirRetriesAndDependenciesUnderTwoCopies() {
    Iterator<Integer> codes = List.of(1, 0, 0, 0, 0, 0).iterator();
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(1), codes.next()));
    jobs.setScheduler("default", "mine");
    jobs.schedule("mine", JobPolicyTest::startAll);
    jobs.schedule("mine", JobPolicyTest::startAll);
    jobs.submit("first", JobSpec.array("work", 3).withRetries(1));
    jobs.submit("then", JobSpec.gang("work", 2).after("first"));

    cluster.advanceUntil(() -> jobs.progress("then").status() == JobProgress.Status.SUCCEEDED);

    assertThat(starts()).containsExactly("first", "first", "first", "first", "then", "then");
    assertThat(cluster.tasks()).allMatch(task -> task.entitlement().scheduler().equals("mine"));
  }

  @Test
  void theHighestPrecedenceGoesFirstWhoeverSchedulesIt() {
    cluster.taskBehavior(task ->
        task.group().equals("job:endless")
            ? TaskBehavior.endless()
            : TaskBehavior.exitsAfter(Duration.ofSeconds(5)));
    jobs.schedule("mine", JobPolicyTest::startInFreeRoom);
    jobs.schedule("theirs", JobPolicyTest::startAll);
    jobs.submit("endless", SHIPPED);
    jobs.submit("short", SHIPPED);
    pass(1);
    List<String> schedulers = List.of("jobs", "mine", "theirs", "jobs", "theirs", "mine");
    for (int rank = 0; rank < schedulers.size(); rank++) {
      jobs.submit("rank" + rank, SHIPPED.withScheduler(schedulers.get(rank)).withPrecedence(rank));
    }

    pass(38);

    assertThat(starts()).endsWith("rank5", "rank4", "rank3", "rank2", "rank1", "rank0");
  }

  @Test
  void aJobThatItsPolicyHoldsBackKeepsNoOtherFromStartingOrReserving() {
    jobs.setPatience(Duration.ZERO);
    jobs.schedule(
        "mine",
        state -> {
          JobPlan plan = new JobPlan();
          state.jobs().forEach(job -> plan.explain(job, "It runs at night."));
          return plan;
        });
    jobs.submit("held", OWN);
    pass(4);
    jobs.submit("small", SHIPPED);
    jobs.submit("gang", JobSpec.gang("work", 2));
    pass(3);

    assertThat(starts()).containsExactly("small");
    assertThat(ReservationRows.in(cluster.catalog(), cluster.name()).of("job:gang")).hasSize(1);
    assertThat(why("held")).contains("Scheduler mine says: It runs at night.");
  }

  @Test
  void aGangThatKeepsAskingIsNotStarved() {
    cluster.taskBehavior(task ->
        TaskBehavior.exitsAfter(
            Duration.ofSeconds(TaskSettings.numberOf(task).orElseThrow() == 0 ? 2 : 4)));
    jobs.setPatience(Duration.ofSeconds(3));
    jobs.schedule("mine", JobPolicyTest::startAll);
    jobs.submit("stream", JobSpec.of("work", 100));
    pass(1);
    jobs.submit("gang", JobSpec.gang("work", 2).withScheduler("mine").withShare("team"));

    pass(25);

    assertThat(starts()).contains("gang");
  }

  @Test
  void aPolicyWakesWhenItHasAsked() {
    long round = cluster.now().getEpochSecond() + 14;
    jobs.schedule(
        "mine",
        state -> state.time() < round ? new JobPlan().wakeAt((double) round) : startAll(state));
    jobs.submit("a", OWN);

    pass(16);

    assertThat(jobs.tasks("a").getFirst().createdAt().millis() / 1_000).isEqualTo(round);
  }

  @Test
  void anAbsentSchedulerIsReportedAndReplacedOnlyIfTheOperatorSaysSo() {
    SimulatedScheduler scheduler = jobs.schedule("mine", _ -> new JobPlan());
    jobs.submit("a", OWN);
    pass(2);
    assertThat(new JobDiagnosis().withoutScheduler(cluster.catalog())).isEmpty();

    scheduler.crash();
    pass(60);
    assertThat(why("a")).contains("Its scheduler mine is not running", "--takeover-after");
    assertThat(new JobDiagnosis().withoutScheduler(cluster.catalog()))
        .isEqualTo(Map.of(new Touched.Name("default", "mine"), 1L));

    jobs.setTakeoverAfter(Duration.ofSeconds(10));
    pass(8);
    assertThat(starts()).isEmpty();
    pass(6);
    assertThat(starts()).containsExactly("a");
  }

  @Test
  void aRetryReturnsAJobToItsOwnScheduler() {
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(1), 1));
    jobs.setTakeoverAfter(Duration.ofSeconds(1));
    jobs.submit("a", OWN);
    cluster.advanceUntil(() -> jobs.progress("a").status() == JobProgress.Status.FAILED);
    Jobs rows = new Jobs(cluster.store(), cluster::now);

    assertThat(new JobChanges(rows).retry("a")).isOne();

    assertThat(rows.job("a").job().scheduler()).isEqualTo("mine");
  }

  @Test
  void aJobAboveItsCeilingSaysSoWhateverItsSchedulerDoes() {
    cluster.shares().setQuota("team", Amounts.NONE, Amounts.UNLIMITED.withCpu(1_024));
    jobs.submit("gang", JobSpec.gang("work", 2).withScheduler("mine").withShare("team"));

    assertThat(why("gang")).contains("Share team would exceed its ceiling");
    assertThat(
            new JobDiagnosis()
                .diagnoseQueue(cluster.catalog(), cluster.name(), "mine")
                .orElseThrow()
                .sentences())
        .contains("Scheduler mine has 1 waiting job. The oldest is gang.");
  }

  @Test
  void anAttributeConstrainsAJobOnlyWhileAnInstanceLacksIt() {
    cluster.call(
        "RegisterTaskDefinition",
        """
        {"family": "logged", "runtimePlatform": {"cpuArchitecture": "X86_64"},
         "containerDefinitions": [{"name": "c", "image": "i", "memory": 10,
           "logConfiguration": {"logDriver": "json-file"}}]}
        """);
    jobs.submit("logged", JobSpec.of("logged", 1).withScheduler("mine"));
    jobs.submit("plain", OWN);
    Map<String, Boolean> constrained = new HashMap<>();
    jobs.schedule(
        "mine",
        state -> {
          state.jobs().forEach(job -> constrained.put(job.getName(), job.getConstrained()));
          return new JobPlan();
        });
    pass(2);
    assertThat(constrained).isEqualTo(Map.of("logged", false, "plain", false));

    SimulatedInstance other =
        cluster.addInstance(
            InstanceSpec.of(2_048, 100).withAttribute("ecs.cpu-architecture", "arm64"));
    pass(2);
    assertThat(constrained).isEqualTo(Map.of("logged", true, "plain", false));

    other.crashAgent();
    cluster.advanceUntil(() -> !constrained.containsValue(true));
    other.restartAgent();
    cluster.advanceUntil(() -> constrained.containsValue(true));

    other.drain();
    pass(2);
    assertThat(constrained).isEqualTo(Map.of("logged", false, "plain", false));
  }
}
