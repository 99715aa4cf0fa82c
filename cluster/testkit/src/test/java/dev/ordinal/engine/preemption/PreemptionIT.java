package dev.ordinal.engine.preemption;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.kit.Policy;
import dev.ordinal.kit.Wish;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@OrdinalTest
class PreemptionIT {
  private static final String URGENT = ", 'tags': [{'key': 'ordinal:precedence', 'value': '900'}]";

  private SimulatedCluster cluster;
  private Competition all;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    all = new Competition(cluster);
    cluster.addInstance(InstanceSpec.of(1_024, 1_000).withGpus(1));
    cluster.shares().setPreemption(true);
  }

  @Test
  void theLowestRankGivesWayAndHasNotFailed() {
    cluster.addInstances(1, 1_024, 2_000);
    all.job("middle", "c1024", 1, 5);
    all.job("low", "c256", 4, 1);
    all.job("urgent", "c1024", 1, 9);
    assertThat(all.victims()).hasSize(4).containsOnly("job:low");
    cluster.jobs().cancel("urgent");
    all.pass(3);
    assertThat(all.live("job:low")).hasSize(4);
    assertThat(cluster.jobs().progress("low").failures()).isZero();
    assertThat(all.reservations()).isEmpty();
  }

  @Test
  void aVictimThatDoesNotHelpIsSpared() {
    all.define("c768", "'cpu': 768");
    all.job("small", "c256", 1, 0);
    all.job("large", "c768", 1, 1);
    all.job("urgent", "c512", 1, 5);
    assertThat(all.victims()).containsExactly("job:large");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "'resourceRequirements': [{'type': 'GPU', 'value': '1'}]",
        "'resourceRequirements': [{'type': 'GPU', 'value': '0.6'}]",
        "'portMappings': [{'containerPort': 80, 'hostPort': 80}]"
      })
  void onlyTheHolderOfAGpuOrPortGivesWay(String resource) {
    all.define("special", resource);
    all.job("plain", "c256", 4, 0);
    all.job("holder", "special", 2, 1);
    all.service("web", "special", "'desiredCount': 1");
    assertThat(all.victims()).containsExactly("job:holder");
    assertThat(all.live("service:web")).hasSize(1);
  }

  @Test
  void nobodyStopsForAGangThatWouldNotFit() {
    all.job("low", "c256", 3, 0);
    all.job("equal", "c256", 1, 5);
    all.gang("urgent", "c256", 4, 5);
    assertThat(all.victims()).isEmpty();
  }

  @Test
  void aGangGivesWayAsAWholeAndAfterSingleTasks() {
    all.job("single", "c256", 1, 0);
    all.gang("gang", "c256", 3, 0);
    assertThat(all.run("c256", "")).hasSize(1);
    assertThat(all.victims()).containsExactly("job:single");
    assertThat(all.run("c256", "")).hasSize(1);
    assertThat(all.victims()).filteredOn("job:gang"::equals).hasSize(3);
  }

  @Test
  void theSettingOfTheQueueConcernsOnlyJobsAndTheirRoomIsSafe() {
    cluster.shares().setPreemption(false);
    cluster.jobs().setPreemption(true);
    all.job("low", "c256", 4, 0);
    all.service("web", "c256", "'desiredCount': 1");
    assertThat(all.victims()).isEmpty();
    all.gang("urgent", "c256", 4, 9);
    assertThat(all.live("job:urgent")).hasSize(4);
  }

  @Test
  void aServiceKeepsItsHealthyMinimumAndItsProtectedTasksAgainstTwoPreemptors() {
    all.service(
        "web",
        "c256",
        "'desiredCount': 4, 'deploymentConfiguration': {'minimumHealthyPercent': 50}");
    Task kept = all.live("service:web").getFirst();
    all.call(
        "UpdateTaskProtection",
        "{'cluster': 'default', 'tasks': ['%s'], 'protectionEnabled': true}".formatted(kept.id()));
    for (String name : List.of("one", "two")) {
      cluster.schedule(
          name,
          (Policy) _ -> List.of(Wish.run("w", "c256", Choice.by()).times(2).withPrecedence(900)));
    }
    all.pass(10);
    assertThat(all.victims()).hasSize(2);
    assertThat(all.live("service:web")).hasSize(2).contains(kept);
  }

  @Test
  void aTaskThatIsStartingDoesNotCountTowardsTheMinimum() {
    all.service(
        "web",
        "c512",
        "'desiredCount': 1, 'deploymentConfiguration': {'minimumHealthyPercent': 50}");
    Task healthy = all.live("service:web").getFirst();
    cluster.taskBehavior(_ -> TaskBehavior.endless().startsIn(Duration.ofSeconds(50)));
    all.call("UpdateService", "{'service': 'web', 'desiredCount': 2}");
    all.pass(2);
    assertThat(all.run("c512", URGENT + ", 'count': 2")).hasSize(1);
    assertThat(all.live("service:web")).containsExactly(healthy);
  }

  @Test
  void aRequestWaitsForItsVictimButTakesNoneThatMayStopTooLate() {
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(Duration.ofSeconds(20)));
    all.define("slow", "'cpu': 512, 'stopTimeout': 100");
    all.job("quick", "c512", 1, 0);
    all.job("slow", "slow", 1, 0);
    assertThat(all.run("c512", ", 'count': 2")).hasSize(1);
    assertThat(all.victims()).containsExactly("job:quick");
    assertThat(all.reservations()).isEmpty();
  }

  @Test
  void aHigherRankTakesOverAReservationWithoutNewVictims() {
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(Duration.ofSeconds(20)));
    all.job("low", "c1024", 1, 0);
    all.gang("middle", "c512", 2, 1);
    all.service("web", "c1024", "'desiredCount': 1");
    all.pass(20);
    assertThat(all.live("service:web")).hasSize(1);
    assertThat(all.victims()).containsExactly("job:low");
  }

  @Test
  void aReservationMovesWhenTheAgentOfItsVictimIsLost() {
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(Duration.ofSeconds(20)));
    all.job("low", "c1024", 1, 0);
    cluster.addInstances(1, 1_024, 1_000);
    all.job("middle", "c1024", 1, 1);
    all.job("urgent", "c1024", 1, 2);
    cluster.instances().getFirst().disconnect(Duration.ofSeconds(100));
    all.pass(100);
    assertThat(all.live("job:urgent")).hasSize(1);
  }

  @Test
  void aShareTakesBackItsGuaranteeFromAHigherRankAndNoMore() {
    for (String share : List.of("red", "blue")) {
      cluster.shares().setQuota(share, Amounts.NONE.withCpu(512), Amounts.UNLIMITED);
    }
    all.job("red", "c256", 10, 9);
    all.job("blue", "c256", 10, 0);
    assertThat(all.run("c256", URGENT)).as("a borrower").isEmpty();
    all.pass(200);
    assertThat(all.victims()).containsExactly("job:red", "job:red");
    assertThat(all.live("job:blue")).hasSize(2);
  }

  @Test
  void aGangThatWaitsForAnEndlessTaskDoesNotKeepItsShareBelowTheGuarantee() {
    cluster.jobs().setPatience(Duration.ZERO);
    cluster.shares().setQuota("team", Amounts.NONE.withCpu(512), new Amounts(512, 1_000, 0));
    all.submit("endless", JobSpec.of("c256", 1).withShare("team"));
    all.submit("gang", JobSpec.gang("c256", 2).withShare("team"));
    all.submit("small", JobSpec.of("c256", 2).withShare("team"));
    assertThat(all.live("job:small")).isEmpty();

    all.pass(300);

    assertThat(all.live("job:small")).hasSize(1);
  }

  @Test
  void nothingIsPreemptedAboveACeilingOrInADryRun() {
    cluster.shares().setQuota("capped", Amounts.NONE, new Amounts(256, 1_000, 0));
    all.job("low", "c256", 4, 0);
    all.job("capped", "c256", 4, 9);
    JobRequest tried = JobRequest.builder("default", "c512").priority(5).share("x").build();
    Jobs jobs = new Jobs(cluster.store(), cluster::now);
    assertThat(jobs.tryOut("tried", tried).turn("tried").orElseThrow().room().victims()).hasSize(2);
    assertThat(all.victims()).hasSize(1);
  }

  @Test
  void aWishPreemptsOnlyWhereItsPolicyWouldGo() {
    all.job("low", "c1024", 1, 0);
    cluster.addInstances(1, 1_024, 1_000);
    all.job("middle", "c1024", 1, 1);
    Choice withoutGpu =
        fitting -> fitting.stream().filter(each -> each.free().gpus() == 0).findFirst();
    cluster.schedule(
        "picky", (Policy) _ -> List.of(Wish.run("w", "c512", withoutGpu).times(2).allOrNone()));
    cluster.advanceUntil(() -> !all.victims().isEmpty());
    assertThat(all.victims()).containsExactly("job:middle");
    cluster.advanceUntil(() -> all.live("scheduler:picky").size() == 2);
  }

  @Test
  void aJobThatKeepsFailingPreemptsRarely() {
    cluster.taskBehavior(task ->
        task.group().equals("job:broken")
            ? TaskBehavior.exitsAfter(Duration.ofSeconds(1), 1)
            : TaskBehavior.endless());
    all.job("low", "c1024", 1, 0);
    all.submit("broken", JobSpec.of("c1024", 1).withPriority(9).withShare("x").withRetries(100));
    all.pass(60);
    assertThat(all.victims()).hasSizeBetween(1, 3);
  }

  @Test
  void aBorrowerTakesNoTaskThatIsPartlyGuaranteed() {
    cluster.shares().setQuota("red", Amounts.NONE.withCpu(600), Amounts.UNLIMITED);
    all.job("red", "c512", 2, 0);
    assertThat(all.run("c256", URGENT)).isEmpty();
  }

  @Test
  void aGangGetsItsRoomFromHundredsOfVictims() {
    cluster.addInstances(9, 1_024, 1_000);
    cluster.define("tiny", 16, 8);
    all.job("low", "tiny", 640, 0);
    all.gang("urgent", "c1024", 10, 1);
    cluster.advanceUntil(() -> all.live("job:urgent").size() == 10);
    assertThat(all.victims()).hasSize(640);
  }

  @Test
  void aTaskWithAPendingHealthCheckDoesNotCountTowardsTheMinimum() {
    // The auditor would refuse the report that this test makes up.
    try (SimulatedCluster unaudited = SimulatedCluster.builder().audit(false).start()) {
      start(unaudited);
      all.define("checked", "'cpu': 512, 'healthCheck': {'command': ['CMD', 'true']}");
      all.service(
          "web",
          "checked",
          "'desiredCount': 1, 'deploymentConfiguration': {'minimumHealthyPercent': 50}");
      cluster.taskBehavior(_ -> TaskBehavior.endless().startsIn(Duration.ofSeconds(50)));
      Task healthy = all.live("service:web").getFirst();
      all.call("UpdateService", "{'service': 'web', 'desiredCount': 2}");
      all.pass(3);
      Task pending =
          all.live("service:web").stream()
              .filter(task -> !task.equals(healthy))
              .findAny()
              .orElseThrow();
      // A simulated container is healthy as soon as it runs.
      all.call(
          "SubmitTaskStateChange",
          "{'cluster': 'default', 'task': '%s', 'status': 'RUNNING'}".formatted(pending.taskArn()));
      assertThat(all.live("service:web")).allMatch(Task::isRunning);
      all.call(
          "UpdateTaskProtection",
          "{'cluster': 'default', 'tasks': ['%s'], 'protectionEnabled': true}"
              .formatted(pending.id()));
      assertThat(all.run("c512", URGENT)).isEmpty();
      all.pass(70);
      assertThat(all.run("c512", URGENT)).hasSize(1);
    }
  }

  @Test
  void aReservationMovesWhenAConnectedAgentDoesNotStopItsVictim() {
    all.define("quick", "'cpu': 1024, 'stopTimeout': 2");
    all.job("low", "quick", 1, 0);
    cluster.addInstances(1, 1_024, 1_000);
    all.job("middle", "c1024", 1, 1);
    cluster.instances().getFirst().stopEngine(Duration.ofSeconds(100));
    all.job("urgent", "c1024", 1, 2);
    assertThat(all.victims()).containsExactly("job:low");
    all.pass(40);
    assertThat(all.live("job:urgent"))
        .map(Task::instanceId)
        .containsExactly(cluster.instances().getLast().id());
  }

  @Test
  void twoSharesDoNotTakeBackTheSameLoan() {
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(Duration.ofSeconds(10)));
    cluster.addInstances(1, 1_024, 1_000);
    for (String share : List.of("red", "blue", "green")) {
      cluster.shares().setQuota(share, Amounts.NONE.withCpu(1_024), Amounts.UNLIMITED);
    }
    all.job("red", "c1024", 2, 0);
    cluster.shares().setPreemption(false);
    for (String share : List.of("blue", "green")) {
      Choice own =
          fitting ->
              fitting.stream()
                  .filter(each -> (each.free().gpus() == 0) == share.equals("blue"))
                  .findFirst();
      cluster.schedule(share, (Policy) _ -> List.of(Wish.run("w", "c1024", own).withShare(share)));
    }
    all.pass(3);
    cluster.shares().setPreemption(true);
    all.pass(30);
    assertThat(all.victims()).containsExactly("job:red");
  }
}
