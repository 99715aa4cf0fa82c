package dev.ordinal.engine.preemption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.blox.model.Environment;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Wish;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedScheduler;
import dev.ordinal.testkit.StoreLimits;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Preemption is off. */
@OrdinalTest
class ReservationIT {
  private SimulatedCluster cluster;
  private Competition all;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    all = new Competition(cluster);
    cluster.addInstances(1, 1_024, 1_000);
  }

  @Test
  void aServiceKeepsItsRoomAfterACrashAndGivesItUpWhenItShrinks() {
    all.service("web", "c256", "'desiredCount': 4");
    all.job("filler", "c256", 20, 0);
    all.live("service:web").forEach(task -> cluster.exit(task.id(), 1));
    all.pass(10);
    assertThat(all.live("service:web")).hasSize(4);
    all.call("UpdateService", "{'service': 'web', 'desiredCount': 1}");
    all.pass(3);
    assertThat(all.live("job:filler")).hasSize(3);
  }

  @Test
  void renewalsKeepTheRoomAndFreeNothing() {
    all.job("small", "c512", 1, 0);
    all.job("large", "c1024", 1, 0);
    all.pass(70);
    all.job("late", "c512", 1, 0);
    Reservation first = all.reservations().getFirst();
    List<Touched.Name> freed = new ArrayList<>();
    cluster.store().watch(change -> freed.addAll(change.freed()));

    all.pass(300);

    assertThat(all.reservations())
        .singleElement()
        .isNotEqualTo(first)
        .matches(present -> present.renews(first));
    assertThat(freed).isEmpty();
    assertThat(all.live("job:late")).isEmpty();
    cluster.exit(all.live("job:small").getFirst().id(), 0);
    all.pass(1);
    assertThat(all.live("job:large")).hasSize(1);
  }

  @Test
  void aServiceThatKeepsFailingLosesItsRoom() {
    cluster.taskBehavior(task ->
        task.group().equals("service:web")
            ? TaskBehavior.exitsAfter(Duration.ofSeconds(1), 1)
            : TaskBehavior.endless());
    all.service("web", "c1024", "'desiredCount': 1");
    all.job("filler", "c1024", 1, 0);
    all.pass(100);
    assertThat(all.live("job:filler")).isEmpty();
    all.pass(400);
    assertThat(all.live("job:filler")).hasSize(1);
  }

  @Test
  void daemonsGetRoomOnANewInstanceAndKeepItInADeployment() {
    all.service("logs", "c256", "'schedulingStrategy': 'DAEMON'");
    Environment metrics =
        new Environment(
                "metrics",
                cluster.realm().arn(Realm.Kind.CLUSTER, "default"),
                cluster.define("metrics", 256, 10),
                "a",
                List.of())
            .deploying("first", "b", new Moment(cluster.now().toEpochMilli()));
    cluster.store().update(draft -> draft.put(Environment.SHELF, "metrics", metrics));
    all.pass(2);
    all.job("filler", "c256", 40, 0);
    cluster.addInstances(3, 1_024, 1_000);
    all.pass(50);
    all.live("daemon:metrics").forEach(task -> cluster.exit(task.id(), 1));
    all.call("UpdateService", "{'service': 'logs', 'forceNewDeployment': true}");
    all.pass(100);
    assertThat(all.live("service:logs")).hasSize(4);
    assertThat(all.live("daemon:metrics")).hasSize(4);
    assertThat(all.live("job:filler")).hasSize(8);
  }

  @Test
  void aGangCollectsTheRoomOfOtherSchedulersAndKeepsItsAge() {
    cluster.jobs().setPatience(Duration.ofSeconds(1));
    String first = all.run("c256", "").getFirst();
    all.gang("gang", "c256", 4, 0);
    Moment since = all.reservations().getFirst().since();
    all.pass(300);
    assertThat(all.reservations()).map(Reservation::since).containsExactly(since);
    assertThat(all.run("c256", ", 'group': 'job:gang'")).isEmpty();
    all.call("StopTask", "{'task': '%s'}".formatted(first));
    all.pass(2);
    assertThat(all.live("job:gang")).hasSize(4);
  }

  @Test
  void aHigherRankPassesAWaitingReservation() {
    cluster.jobs().setPatience(Duration.ZERO);
    all.run("c256", "");
    all.gang("gang", "c256", 4, 0);
    all.job("equal", "c256", 1, 0);
    all.job("urgent", "c256", 1, 1);
    assertThat(all.live("job:equal")).isEmpty();
    assertThat(all.live("job:urgent")).hasSize(1);
    all.service("web", "c256", "'desiredCount': 2");
    assertThat(all.live("service:web")).hasSize(2);
  }

  @Test
  void aReservationExpiresWithoutItsScheduler() {
    cluster.jobs().setPatience(Duration.ZERO);
    all.run("c256", "");
    all.gang("gang", "c256", 4, 0);
    cluster.schedulers().forEach(SimulatedScheduler::stop);
    assertThat(all.run("c256", "")).isEmpty();
    all.pass(125);
    assertThat(all.run("c256", "")).hasSize(1);
  }

  @Test
  void twoGangsThatEachNeedTheWholeClusterBothStart() {
    cluster.addInstances(1, 1_024, 1_000);
    runStream("stream");
    for (String name : List.of("one", "two")) {
      cluster.schedule(
          name, (Policy) _ -> List.of(Wish.run("w", "c512", Choice.by()).times(4).allOrNone()));
    }
    all.pass(130);
    assertThat(cluster.tasks())
        .filteredOn(task -> task.group().startsWith("scheduler:"))
        .hasSize(8);
  }

  @Test
  void aGangDoesNotStarveAtItsCeiling() {
    cluster.jobs().setPatience(Duration.ofSeconds(5));
    cluster.shares().setQuota("team", Amounts.NONE, Amounts.NONE.withCpu(512).withMemory(1_000));
    runStream("team");
    all.submit("gang", JobSpec.gang("c256", 2).withPriority(1).withShare("team"));
    all.job("other", "c256", 2, 0);
    assertThat(all.live("job:other")).hasSize(2);
    all.pass(30);
    assertThat(cluster.catalog().tasks("default", "job:gang")).hasSize(2);
  }

  @Test
  void aLaunchThatWasPlannedBeforeAReservationOrIgnoresItIsRefused() {
    cluster.jobs().setPatience(Duration.ZERO);
    all.run("c256", "");
    Catalog before = cluster.catalog();
    TaskDefinition small = before.usableDefinition("c256");
    Launch launch =
        new Engine(cluster.store(), cluster.realm())
            .launch(
                TaskTemplate.of("default", small, PlacementRules.of("own", small), null),
                "late",
                List.of(cluster.instances().getFirst().id()));
    all.gang("gang", "c256", 4, 0);
    assertThat(cluster.store().launch(before, List.of(launch), true)).isFalse();
    assertThat(cluster.store().launch(cluster.catalog(), List.of(launch), true)).isFalse();
  }

  /** Small tasks that end at different times. */
  private void runStream(String share) {
    cluster.taskBehavior(task ->
        TaskBehavior.exitsAfter(
            Duration.ofMillis(8_000 + Math.floorMod(task.id().hashCode(), 8_000))));
    all.job(share, "c256", 500, 0);
  }

  @Test
  void othersGetOnlyThePartOfAGpuThatIsNotReserved() {
    all.run("c1024", "");
    cluster.addInstance(InstanceSpec.of(1_024, 1_000).withGpus(1));
    all.define("large", "'cpu': 1024, 'resourceRequirements': [{'type': 'GPU', 'value': '0.5'}]");
    all.define("small", "'resourceRequirements': [{'type': 'GPU', 'value': '0.2'}]");
    cluster.jobs().setPatience(Duration.ZERO);
    String blocker = all.run("c256", "").getFirst();
    all.job("large", "large", 1, 0);
    assertThat(all.run("small", ", 'count': 5")).hasSize(2);
    all.call("StopTask", "{'task': '%s'}".formatted(blocker));
    all.pass(2);
    assertThat(all.live("job:large")).hasSize(1);
  }

  @Test
  void aReservationMovesAwayFromATaskThatNeverEnds() {
    cluster.jobs().setPatience(Duration.ZERO);
    all.run("c256", "");
    all.gang("gang", "c1024", 1, 0);
    cluster.schedulers().forEach(SimulatedScheduler::stop);
    cluster.addInstances(1, 1_024, 1_000);
    all.run("c256", "");
    cluster.batchScheduler();
    Reservation first = all.reservations().getFirst();
    all.pass(700);
    assertThat(all.reservations().getFirst().instances())
        .containsExactly(cluster.instances().getLast().id());
    assertThat(all.reservations().getFirst().since()).isEqualTo(first.since());
  }

  @Test
  void aPauseReleasesTheRoomOfItsScheduler() {
    cluster.jobs().setPatience(Duration.ZERO);
    all.run("c256", "");
    all.gang("gang", "c256", 4, 0);
    cluster.shares().pause("services");
    assertThat(all.run("c256", "")).isEmpty();
    cluster.shares().pause("jobs");
    assertThat(all.run("c256", "")).hasSize(1);
  }

  @Test
  void aDaemonKeepsNoRoomWhereItMayNoLongerRun() {
    all.service("logs", "c256", "'schedulingStrategy': 'DAEMON'");
    all.call(
        "UpdateService",
        """
        {'service': 'logs', 'forceNewDeployment': true,
         'placementConstraints': [{'type': 'memberOf', 'expression': 'attribute:logs exists'}]}
        """);
    all.pass(5);
    assertThat(all.run("c1024", "")).hasSize(1);
  }

  @Test
  void tasksStartAndReserveAndInstancesRegisterWhenNoLeaseIsLeft() {
    cluster.jobs().setPatience(Duration.ZERO);
    all.service("logs", "c256", "'schedulingStrategy': 'DAEMON'");
    all.run("c256", "");
    Task crashed = all.live("service:logs").getFirst();
    StoreLimits.takeAllLeases(cluster);

    cluster.exit(crashed.id(), 1);
    all.pass(10);
    assertThat(all.live("service:logs")).map(Task::id).hasSize(1).doesNotContain(crashed.id());

    all.gang("gang", "c256", 3, 1);
    all.job("small", "c256", 1, 0);
    assertThat(all.reservations()).isNotEmpty();
    assertThat(all.live("job:small")).isEmpty();

    all.call(
        "RegisterContainerInstance",
        """
        {'totalResources': [{'name': 'CPU', 'type': 'INTEGER', 'integerValue': 256},
                            {'name': 'MEMORY', 'type': 'INTEGER', 'integerValue': 1000}]}
        """);
    assertThat(cluster.catalog().forPlacement("default")).hasSize(2);
  }
}
