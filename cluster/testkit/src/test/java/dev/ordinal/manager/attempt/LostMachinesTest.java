package dev.ordinal.manager.attempt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.inspect.Inspector;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.JobProgress;
import dev.ordinal.testkit.JobProgress.Status;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.SimulatedJobs;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Work on a dead machine goes on elsewhere. Each instance takes one task. */
@OrdinalTest
class LostMachinesTest {
  private static final Duration LOST_AFTER = Duration.ofMinutes(3);

  private SimulatedCluster cluster;
  private SimulatedJobs jobs;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    jobs = cluster.jobs();
    cluster.define("work", 1_024, 10);
    cluster.addInstances(3, 1_024, 1_000);
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsWith(0));
  }

  private SimulatedInstance firstHost() {
    cluster.settle();
    return cluster.instance(cluster.running().getFirst().instanceId());
  }

  private List<String> why(String name) {
    return new Inspector(cluster.catalog(), new Moment(cluster.now().toEpochMilli()))
        .diagnose(null, name)
        .sentences();
  }

  @Test
  void aGangWithoutRetriesRestartsAlthoughItsSurvivorFailsFirst() {
    jobs.submit("gang", JobSpec.gang("work", 2).withLostAfter(LOST_AFTER));
    firstHost().powerOff();
    cluster.exit(cluster.running().getLast().id(), 1);

    cluster.advance(Duration.ofMinutes(3));
    assertThat(jobs.tasks("gang")).hasSize(2);
    cluster.advance(Duration.ofMinutes(3));

    assertThat(jobs.progress("gang")).isEqualTo(new JobProgress(Status.RUNNING, 0, 2, 0, 0));
  }

  @Test
  void withoutTheSettingWhyNamesTheMachineAndTheCommandThatHelps() {
    jobs.submit("gang", JobSpec.gang("work", 2));
    SimulatedInstance dead = firstHost();
    dead.powerOff();
    cluster.exit(cluster.running().getLast().id(), 1);
    cluster.advance(Duration.ofHours(1));

    assertThat(String.join(" ", why("gang")))
        .contains(
            "deregister-container-instance --cluster default --container-instance " + dead.id())
        .contains("ordinal cluster limits --lost-after");

    cluster.call(
        "DeregisterContainerInstance", Map.of("containerInstance", dead.id(), "force", true));
    cluster.settle();
    assertThat(jobs.progress("gang")).isEqualTo(new JobProgress(Status.RUNNING, 0, 2, 0, 0));
  }

  @Test
  void whyBeginsWithTheStateOfTheWholeJob() {
    jobs.submit("two", JobSpec.of("work", 2));
    firstHost().powerOff();
    cluster.advance(Duration.ofMinutes(1));

    assertThat(why("two").getFirst()).isEqualTo("Job two is RUNNING: 0 of 2 tasks done.");
    assertThat(why("two").get(1)).contains("is not connected");
  }

  @Test
  void aTaskOfRunTaskStopsAndDoesNotLookLikeASuccess() {
    cluster.limits().setLostAfter(LOST_AFTER);
    cluster.call("RunTask", Map.of("taskDefinition", "work"));
    firstHost().powerOff();

    cluster.advance(Duration.ofMinutes(5));

    Task.Progress end = cluster.tasks().getFirst().progress();
    assertThat(end.isStopped()).isTrue();
    assertThat(end.stoppedReason()).isEqualTo("Instance was cut off for more than 180 s");
    assertThat(end.containers().getFirst().exitCode()).isNull();
  }

  @Test
  void aMachineThatIsOnlyCutOffHasStoppedTheTaskBeforeItRunsElsewhere() {
    jobs.submit("one", JobSpec.of("work", 1).withLostAfter(LOST_AFTER));
    SimulatedInstance away = firstHost();
    away.slowStops(Duration.ofMinutes(10));
    away.disconnect(Duration.ofMinutes(10));

    cluster.advanceUntil(() -> jobs.tasks("one").size() == 2);

    assertThat(away.runningTasks()).isEmpty();
  }

  @Test
  void absencesThatAreEachShorterDoNotAddUp() {
    jobs.submit("one", JobSpec.of("work", 1).withLostAfter(LOST_AFTER));
    SimulatedInstance away = firstHost();

    for (int round = 0; round < 3; round++) {
      away.disconnect(Duration.ofMinutes(2));
      cluster.advance(Duration.ofSeconds(150));
    }

    assertThat(jobs.tasks("one")).singleElement().matches(Task::isRunning);
  }

  @Test
  void aTaskThatItsAgentHasStoppedRunsAgainThoughItExitedWithZero() {
    jobs.submit("one", JobSpec.of("work", 1).withLostAfter(LOST_AFTER));
    firstHost().disconnect(LOST_AFTER.plusSeconds(5));

    cluster.advance(Duration.ofMinutes(6));

    assertThat(jobs.tasks("one")).hasSize(2);
    assertThat(jobs.progress("one")).isEqualTo(new JobProgress(Status.RUNNING, 0, 1, 0, 0));
  }

  @Test
  void aTimeLimitThatEndsOnADeadMachineUsesUpNoRetry() {
    jobs.submit(
        "one",
        JobSpec.of("work", 1).withLostAfter(LOST_AFTER).withTimeLimit(Duration.ofMinutes(2)));
    firstHost().powerOff();

    cluster.advanceUntil(() -> jobs.tasks("one").size() == 2);

    assertThat(jobs.progress("one").failures()).isZero();
  }

  @Test
  void aGangWhoseMemberWasStoppedByItsCutOffAgentUsesUpNoRetry() {
    jobs.submit("gang", JobSpec.gang("work", 2).withLostAfter(LOST_AFTER));
    firstHost().disconnect(LOST_AFTER.plusSeconds(5));
    cluster.exit(cluster.running().getLast().id(), 1);

    cluster.advance(Duration.ofMinutes(6));

    assertThat(jobs.progress("gang")).isEqualTo(new JobProgress(Status.RUNNING, 0, 2, 0, 0));
  }

  @Test
  void aRebootUsesUpNoRetry() {
    jobs.submit("one", JobSpec.of("work", 1));
    SimulatedInstance host = firstHost();
    host.powerOff();
    host.powerOn();

    cluster.advance(Duration.ofMinutes(1));

    assertThat(jobs.progress("one")).isEqualTo(new JobProgress(Status.RUNNING, 0, 1, 0, 0));
  }

  @Test
  void theTasksOfAServiceRunOnWhileTheirAgentIsCutOff() {
    cluster.limits().setLostAfter(Duration.ofMinutes(1));
    cluster.call(
        "CreateService", Map.of("serviceName", "web", "taskDefinition", "work", "desiredCount", 1));
    SimulatedInstance away = firstHost();
    away.disconnect(Duration.ofMinutes(10));

    cluster.advance(Duration.ofMinutes(3));

    assertThat(away.runningTasks()).hasSize(1);
  }
}
