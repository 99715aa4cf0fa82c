package dev.ordinal.batch.protocol;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.batch.CustomSchedulers;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.batch.policy.JobPlan;
import dev.ordinal.engine.quota.ShareTotals;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.channel.LiveUse;
import dev.ordinal.manager.model.Task;
import dev.ordinal.proto.scheduler.v1.Ceiling;
import dev.ordinal.proto.scheduler.v1.Job;
import dev.ordinal.proto.scheduler.v1.Place;
import dev.ordinal.proto.scheduler.v1.Plan;
import dev.ordinal.proto.scheduler.v1.Refusal.Cause;
import dev.ordinal.proto.scheduler.v1.State;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Single plans of a custom scheduler. Each of two instances has capacity for two small tasks. */
@OrdinalTest
class PlanTest {
  private static final JobSpec SMALL = JobSpec.of("small", 1).withScheduler("mine");
  private static final JobSpec LARGE = JobSpec.of("large", 1).withScheduler("mine");

  private SimulatedCluster cluster;
  private ManualScheduler mine;
  private List<String> left;
  private List<String> right;

  @BeforeEach
  void prepare(SimulatedCluster simulated) {
    cluster = simulated;
    mine = new ManualScheduler(cluster);
    cluster.define("small", 1_024, 10);
    cluster.define("large", 2_048, 10);
    left = List.of(cluster.addInstance(InstanceSpec.of(2_048, 100)).id());
    right = List.of(cluster.addInstance(InstanceSpec.of(2_048, 100)).id());
    cluster.taskBehavior(task ->
        TaskBehavior.endless()
            .stopsIn(Duration.ofSeconds(task.group().equals("job:slow") ? 20 : 2)));
  }

  private Job submit(String name, JobSpec job) {
    cluster.jobs().submit(name, job);
    return mine.job(name);
  }

  private Job run(String name, JobSpec job, List<String> instances) {
    assertThat(mine.commit(new JobPlan().start(submit(name, job), instances))).isEmpty();
    pass(2);
    return mine.job(name);
  }

  private void pass(int seconds) {
    cluster.advance(Duration.ofSeconds(seconds));
  }

  private List<String> places(String job) {
    return cluster.running().stream()
        .filter(task -> task.group().equals("job:" + job))
        .sorted(Comparator.comparing(task -> TaskSettings.numberOf(task).orElseThrow()))
        .map(Task::instanceId)
        .toList();
  }

  @Test
  void theRanksOfAGangGoWhereThePlanSays() {
    List<String> chosen = List.of(right.getFirst(), left.getFirst(), right.getFirst());

    Job gang =
        run("gang", JobSpec.gang("small", 3).withScheduler("mine").withTag("model", "vgg"), chosen);

    assertThat(places("gang")).isEqualTo(chosen);
    assertThat(gang.getPlacesList()).map(Place::getInstance).isEqualTo(chosen);
    assertThat(gang.getTagsMap()).isEqualTo(Map.of("model", "vgg"));
  }

  @Test
  void eachItemCommitsOrIsRefusedAlone() {
    cluster.jobs().submit("all", JobSpec.array("large", 6).withScheduler("mine"));
    cluster.shares().setQuota("poor", Amounts.NONE, Amounts.UNLIMITED.withCpu(1));
    JobPlan plan =
        new JobPlan()
            .start(mine.job("all:0"), left)
            .start(mine.job("all:1"), left)
            .start(mine.job("all:2"), List.of("no/such"))
            .suspend(mine.job("all:3"))
            .start(submit("poor", SMALL.withShare("poor")))
            .start(mine.job("all:5"));

    assertThat(mine.commit(plan))
        .containsExactly(Cause.NO_ROOM, Cause.INVALID, Cause.INVALID, Cause.CEILING);
    mine.read();
    assertThat(mine.state().jobs(Job.Phase.RUNNING))
        .map(Job::getId)
        .containsExactly("all:0", "all:5");
  }

  @Test
  void anOldPlanTouchesNoLaterAttempt() {
    Plan suspension = new JobPlan().suspend(run("a", SMALL, left)).answering(mine.state());
    assertThat(mine.commit(suspension)).isEmpty();
    assertThat(mine.commit(new JobPlan().start(mine.job("a"), left))).isEmpty();
    pass(5);

    assertThat(mine.commit(suspension)).containsExactly(Cause.STALE);
    cluster.managers().getFirst().restart();
    assertThat(mine.commit(suspension)).containsExactly(Cause.STALE);
    assertThat(mine.read().getSnapshot()).isTrue();
    assertThat(places("a")).isEqualTo(left);
  }

  @Test
  void theJobsOfOtherSchedulersAreOutOfReach() {
    cluster.jobs().submit("shipped", JobSpec.of("small", 1));
    cluster.jobs().submit("theirs", SMALL.withScheduler("other"));
    pass(2);

    assertThat(mine.read().getJobsList()).isEmpty();
    assertThat(
            mine.commit(
                new JobPlan()
                    .suspend(Job.newBuilder().setId("shipped").build())
                    .start(Job.newBuilder().setId("theirs").build())))
        .containsExactly(Cause.STALE, Cause.STALE);
  }

  @Test
  void freedRoomGoesToTheSuccessorWithoutAFurtherPlan() {
    run("other", LARGE, right);
    JobPlan plan =
        new JobPlan().suspend(run("quick", SMALL, left)).suspend(run("slow", SMALL, left));
    cluster.jobs().submit("filler", JobSpec.of("small", 1));

    assertThat(mine.commit(plan.start(submit("next", LARGE)))).isEmpty();
    pass(15);
    assertThat(mine.job("next").getPhase()).isEqualTo(Job.Phase.STARTING);
    assertThat(mine.job("slow").getPhase()).isEqualTo(Job.Phase.STOPPING);
    pass(10);

    assertThat(places("next")).isEqualTo(left);
    assertThat(cluster.jobs().tasks("filler")).isEmpty();
    assertThat(ShareTotals.of(cluster.catalog(), cluster.name(), 10).victims()).isEmpty();
    assertThat(cluster.jobs().progress("slow").failures()).isZero();
    assertThat(mine.job("slow").getAttainedSeconds()).isBetween(2.0, 3.0);
  }

  @Test
  void aSuspensionOrMoveCommitsOnlyWithItsSuccessor() {
    Job running = run("a", SMALL, left);
    Job rival = run("rival", SMALL, left);
    Job next = submit("next", LARGE);

    for (JobPlan inVain :
        List.of(
            new JobPlan().suspendFor(running, next), new JobPlan().moveFor(running, right, next))) {
      assertThat(mine.commit(inVain)).containsExactly(Cause.NO_ROOM);
      assertThat(mine.commit(inVain.start(next, left)))
          .containsExactly(Cause.NO_ROOM, Cause.NO_ROOM);
      assertThat(mine.job("a")).isEqualTo(running);
    }
    assertThat(
            mine.commit(
                new JobPlan()
                    .moveFor(running, right, next)
                    .suspendFor(rival, next)
                    .start(next, left)))
        .isEmpty();
    Job last = submit("last", LARGE);
    JobPlan again = new JobPlan().suspendFor(mine.job("next"), last);
    assertThat(mine.commit(again)).containsExactly(Cause.NO_ROOM);
    assertThat(mine.commit(again.start(last, left))).isEmpty();
    pass(5);

    assertThat(places("last")).isEqualTo(left);
    assertThat(places("a")).isEqualTo(right);
  }

  @Test
  void aStartPreemptsOwnLowerJobsExceptItsSuccessor() {
    cluster.shares().setPreemption(true);
    run("other", LARGE.withPrecedence(200), right);
    Job high = run("high", LARGE.withPrecedence(900), left);
    assertThat(mine.commit(new JobPlan().suspend(high).start(submit("next", LARGE)))).isEmpty();
    pass(5);

    assertThat(mine.commit(new JobPlan().start(mine.job("high")))).isEmpty();
    pass(5);

    assertThat(places("next")).isEqualTo(left);
    assertThat(places("high")).isEqualTo(right);
  }

  @Test
  void aSuccessorInheritsItsPlaceBelowTheCeiling() {
    cluster.shares().setQuota("team", Amounts.NONE, Amounts.UNLIMITED.withCpu(1_024));
    JobSpec job = SMALL.withShare("team");
    JobPlan plan =
        new JobPlan()
            .suspend(run("slow", job, left))
            .start(submit("b", job), right)
            .start(submit("c", job), right);

    assertThat(mine.commit(plan)).containsExactly(Cause.CEILING);
    pass(25);
    assertThat(places("b")).isEqualTo(right);
    mine.read();
    assertThat(mine.state().limits().getCeilingsList())
        .containsExactly(Ceiling.newBuilder().setShare("team").setCpu(1_024).build());
  }

  @Test
  void aSuspendedOrCancelledSuccessorGivesUpItsRoom() {
    JobPlan plan =
        new JobPlan()
            .suspend(run("slow", LARGE, left))
            .start(submit("b", SMALL), left)
            .start(submit("c", SMALL), left);
    assertThat(mine.commit(plan)).isEmpty();

    assertThat(mine.commit(new JobPlan().suspend(mine.job("b")))).isEmpty();
    cluster.jobs().cancel("c");
    pass(2);

    assertThat(ReservationRows.in(cluster.catalog(), cluster.name()).all()).isEmpty();
    assertThat(mine.job("b").getPhase()).isEqualTo(Job.Phase.WAITING);
  }

  @Test
  void aMoveWithoutRoomStopsNothingAndTwoJobsCanSwap() {
    Job one = run("slow", LARGE, left);
    Job other = run("b", LARGE, right);

    assertThat(mine.commit(new JobPlan().move(one, right))).containsExactly(Cause.NO_ROOM);
    assertThat(mine.job("slow")).isEqualTo(one);
    assertThat(mine.commit(new JobPlan().move(one, right).move(other, left))).isEmpty();
    pass(25);

    assertThat(places("slow")).isEqualTo(right);
    assertThat(places("b")).isEqualTo(left);
  }

  @Test
  void theOperatorsRulesBindSuspensions() {
    JobPlan plan = new JobPlan().suspend(run("a", SMALL, left));

    cluster.shares().setMinRunTime(Duration.ofHours(1));
    assertThat(mine.commit(plan)).containsExactly(Cause.PROTECTED);
    cluster.shares().pause("mine");
    assertThat(mine.commit(plan)).containsExactly(Cause.PAUSED);
  }

  @Test
  void aStartPreemptsOnlyByTheRulesOfItsJob() {
    cluster.jobs().submit("borrower", JobSpec.of("large", 2));
    cluster.shares().setQuota("team", Amounts.NONE.withCpu(2_048), Amounts.UNLIMITED);
    pass(2);
    JobPlan plan =
        new JobPlan()
            .start(submit("plain", LARGE))
            .start(submit("owner", LARGE.withShare("team")), right);

    assertThat(mine.commit(plan)).containsExactly(Cause.NO_ROOM, Cause.NO_ROOM);
    cluster.shares().setPreemption(true);
    assertThat(mine.commit(plan)).containsExactly(Cause.NO_ROOM);
    pass(5);

    assertThat(places("owner")).isEqualTo(right);
    assertThat(places("borrower")).isEqualTo(left);
  }

  @Test
  void aStartPreemptsOnlyIfItMustAndThenKeepsItsRoomAndRanks() {
    cluster.shares().setPreemption(true);
    cluster.jobs().submit("slow", JobSpec.of("large", 1));
    pass(2);
    assertThat(
            mine.commit(
                new JobPlan().start(submit("picky", SMALL.withPrecedence(900)), places("slow"))))
        .containsExactly(Cause.NO_ROOM);

    List<String> chosen = List.of(right.getFirst(), left.getFirst(), right.getFirst());
    Job gang =
        run("gang", JobSpec.gang("small", 3).withScheduler("mine").withPrecedence(900), chosen);
    assertThat(mine.commit(new JobPlan().suspend(gang))).containsExactly(Cause.PROTECTED);
    pass(25);

    assertThat(places("gang")).isEqualTo(chosen);
  }

  @Test
  void aMoveLeavesFreeRoomToWorkThatComesFirst() {
    Job mover = run("a", SMALL, left);
    run("b", LARGE, right);
    cluster.jobs().submit("urgent", JobSpec.of("large", 1).withPrecedence(900));
    pass(2);
    cluster.schedulers().forEach(each -> each.freeze(Duration.ofSeconds(5)));
    cluster.exit(cluster.jobs().tasks("b").getFirst().id(), 0);
    pass(1);

    assertThat(mine.commit(new JobPlan().move(mover, right))).containsExactly(Cause.BEHIND);
  }

  @Test
  void theOrderOfThePlanDecidesAmongSuccessors() {
    cluster.jobs().setPatience(Duration.ZERO);
    Job running = run("a", LARGE, left);
    Job older = submit("older", LARGE);
    assertThat(mine.commit(new JobPlan().start(older, left))).containsExactly(Cause.NO_ROOM);
    cluster
        .jobs()
        .submit("apart", JobSpec.array("small", 2).withScheduler("mine").withDistinctInstance());

    mine.commit(
        new JobPlan()
            .suspend(running)
            .start(mine.job("apart:0"), left)
            .start(mine.job("apart:1"), left)
            .start(older, left));

    mine.read();
    assertThat(mine.state().jobs(Job.Phase.STARTING)).map(Job::getId).containsExactly("apart:0");
  }

  @Test
  void aSchedulerIsPresentFromItsFirstPlanHoweverLongThatTakes() {
    JobPlan plan = new JobPlan().start(submit("a", SMALL));
    pass(90);
    cluster.jobs().submit("later", SMALL);
    assertThat(new CustomSchedulers(cluster.catalog(), cluster.name()).isPresent("mine")).isFalse();

    assertThat(mine.commit(plan)).isEmpty();
    pass(2);
    assertThat(new CustomSchedulers(cluster.catalog(), cluster.name()).isPresent("mine")).isTrue();
  }

  @Test
  void onlyChangesTravelAfterASnapshotInSeveralParts() {
    cluster
        .jobs()
        .submit(
            "many",
            JobSpec.array("small", 2_500).withScheduler("mine").withTag("long", "x".repeat(250)));
    assertThat(mine.read().getSnapshot()).isFalse();
    assertThat(mine.state().jobs()).hasSize(2_500);

    assertThat(mine.commit(new JobPlan().start(mine.job("many:777"), left))).isEmpty();
    State change = mine.read();

    assertThat(change.getJobsList()).map(Job::getId).containsExactly("many:777");
    assertThat(change.getInstancesList())
        .singleElement()
        .satisfies(instance -> {
          assertThat(instance.getFree().getCpu()).isEqualTo(1_024);
          assertThat(instance.getUsable().getCpu()).isEqualTo(2_048);
        });
  }

  @Test
  void aMalformedPlanNamesItsMistakeAndChangesNothing() {
    submit("a", SMALL);
    Map<String, String> messages =
        Map.of(
            "{'job':'a','action':'SUSPEND'}", "item 2 of the plan, for the job 'a', is the second",
            "{'job':'b'}", "needs an action",
            "{'job':'b','action':'RUN'}", "RUN",
            "{'job':'b','action':'MOVE'}", "needs the instances",
            "{'job':'b','action':'START','on':['x']}", "field: on",
            "{'job':'b','action':'START','reason':'x'}", "only WAIT",
            "{'job':'b','action':'START','successor':'a'}", "only SUSPEND and MOVE",
            "{'job':'b','action':'START','queues':true}", "only WAIT does",
            "{'job':'b','action':'WAIT','spares':['a']}", "does not queue",
            "{'action':'START'}", "needs the ID");

    messages.forEach((item, message) -> {
      String request =
          "{'scheduler':'mine','plan':{'order':%d,'items':[{'job':'a','action':'START'},%s]}}"
              .formatted(mine.state().order(), item)
              .replace('\'', '"');
      assertThatThrownBy(() -> cluster.call(ProtocolJson.COMMIT_PLAN, request))
          .hasMessageContaining(message);
    });
    assertThat(cluster.tasks()).isEmpty();
  }

  @Test
  void theRightHoldsForOneSchedulerOfOneCluster() {
    List<String> granted =
        List.of(
            ClusterRight.SCHEDULE.prefix("default/mine"), ClusterRight.WRITE_CLUSTER.prefix("*"));
    Rights rights = new Rights("key", granted, granted);
    try (SessionTable sessions =
        new SessionTable(cluster.store(), cluster.realm(), LiveUse.UNKNOWN)) {
      SchedulerApi api = new SchedulerApi(cluster.store(), sessions);

      assertThat(api.answer(ProtocolJson.GET_STATE, "{\"scheduler\":\"mine\"}", rights))
          .contains(left);
      for (String operation : List.of(ProtocolJson.GET_STATE, ProtocolJson.COMMIT_PLAN)) {
        assertThatThrownBy(() -> api.answer(operation, "{\"scheduler\":\"mine2\"}", rights))
            .hasMessageContaining("--schedule default/mine2");
        assertThatThrownBy(
                () -> api.answer(operation, "{\"cluster\":\"b\",\"scheduler\":\"mine\"}", rights))
            .hasMessageContaining("--schedule b/mine");
      }
    }
  }

  @Test
  void startTaskStartsNoPartOfAGang() {
    run("a", LARGE, right);

    JsonNode answer =
        cluster.call(
            "StartTask",
            Map.of(
                "taskDefinition",
                "small",
                "containerInstances",
                List.of(left.getFirst(), right.getFirst()),
                "tags",
                List.of(Map.of("key", "ordinal:together", "value", "true"))));

    assertThat(answer.path("failures")).hasSize(1);
    assertThat(cluster.tasks()).hasSize(1);
  }

  @Test
  void theTasksOfAJobThatWasTakenOverAreNoUsableRoom() {
    cluster.jobs().submit("all", JobSpec.array("large", 3).withScheduler("mine"));
    mine.commit(new JobPlan().start(mine.job("all:0")).start(mine.job("all:1")));
    cluster.jobs().setTakeoverAfter(Duration.ofSeconds(1));

    pass(40);
    mine.read();

    assertThat(mine.state().jobs()).isEmpty();
    assertThat(mine.state().instances().values())
        .map(each -> each.getUsable().getCpu())
        .containsExactly(0, 0);
  }
}
