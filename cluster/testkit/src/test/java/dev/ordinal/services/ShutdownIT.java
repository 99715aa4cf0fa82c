package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.model.ReportReading;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.JobProgress;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The orderly shutdown of one of two machines. Programs exit with 0 when they are signalled. */
@OrdinalTest
class ShutdownIT {
  private SimulatedCluster cluster;
  private WatchedService web;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    web = new WatchedService(cluster);
    web.addInstances(2);
    cluster.define("work", 1_024, 10);
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsWith(0));
  }

  private SimulatedInstance firstHost() {
    cluster.settle();
    return cluster.instance(cluster.running().getFirst().instanceId());
  }

  private void shutDown(SimulatedInstance machine) {
    machine.shutDown();
    cluster.advanceUntil(_ -> !machine.isOn(), Duration.ofMinutes(3));
  }

  @Test
  void aTaskLeavesItsNamesBeforeItStopsAndItsMachineServesAgain() {
    web.create("'desiredCount': 2" + WatchedService.APART);
    SimulatedInstance machine = firstHost();
    machine.shutDown();
    cluster.advance(Duration.ofSeconds(2));
    assertThat(web.served()).hasSize(1).doesNotContainAnyElementsOf(machine.runningTasks());
    cluster.advance(Duration.ofSeconds(25));
    assertThat(machine.runningTasks()).hasSize(1);
    cluster.advance(Duration.ofSeconds(10));
    assertThat(machine.isOn()).isFalse();
    assertThat(cluster.tasks()).hasSize(2).noneMatch(AttemptEnd::hasEndedUnasked);
    assertThat(web.why()).doesNotContain("impaired");
    machine.powerOn();
    web.within(10, () -> assertThat(web.served()).hasSize(2));
  }

  @ParameterizedTest
  @CsvSource({"1, 0", "2, 137"})
  void containersGetTheirTimeoutsWithinOneBound(int inARow, int lastCode) {
    String container = "{'name': '%s', 'image': 'any', 'memory': 10, 'stopTimeout': 120%s}";
    String second =
        ", "
            + container.formatted(
                "b", ", 'dependsOn': [{'containerName': 'a', 'condition': 'START'}]");
    web.call(
        "RegisterTaskDefinition",
        "{'family': 'slow', 'containerDefinitions': [%s%s]}"
            .formatted(container.formatted("a", ""), inARow == 2 ? second : ""));
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsWith(0).stopsIn(Duration.ofSeconds(119)));
    web.call("RunTask", "{'taskDefinition': 'slow'}");
    shutDown(firstHost());
    Task.Progress end = cluster.tasks().getFirst().progress();
    assertThat(end.containers().getFirst().exitCode()).isEqualTo(lastCode);
    assertThat(end.stoppedReason()).isEqualTo(ReportReading.SHUT_DOWN);
    assertThat(end.hasEndedByItself()).isFalse();
  }

  @Test
  void aDaemonStopsAfterTheOtherTasks() {
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsWith(0).stopsIn(Duration.ofSeconds(8)));
    cluster.define("logs", 1, 10);
    web.call(
        "CreateService",
        "{'serviceName': 'logs', 'taskDefinition': 'logs', 'schedulingStrategy': 'DAEMON'}");
    SimulatedInstance machine = firstHost();
    String daemon = machine.runningTasks().getFirst();
    web.create("'desiredCount': 2" + WatchedService.APART);
    machine.shutDown();
    cluster.advance(Duration.ofSeconds(44));
    assertThat(machine.runningTasks()).containsExactly(daemon);
    cluster.advance(Duration.ofSeconds(5));
    assertThat(machine.isOn()).isFalse();
  }

  @ParameterizedTest
  @CsvSource({"1, true", "2, false"})
  void aServiceDrainsOnlyIfItsReplacementFits(int services, boolean drains) {
    for (int i = 0; i < services; i++) {
      web.call(
          "CreateService",
          "{'serviceName': 's%s', 'taskDefinition': 'work', 'desiredCount': 1}".formatted(i));
    }
    SimulatedInstance machine = firstHost();
    machine.shutDown();
    cluster.advance(Duration.ofSeconds(15));
    assertThat(machine.isOn()).isEqualTo(drains);
  }

  @Test
  void aJobGoesOnElsewhereAndADrainedMachineStaysDrained() {
    cluster.jobs().submit("job", JobSpec.of("work", 1));
    SimulatedInstance machine = firstHost();
    machine.drain();
    shutDown(machine);
    assertThat(firstHost()).isNotSameAs(machine);
    machine.powerOn();
    cluster.jobs().submit("next", JobSpec.of("work", 1));
    cluster.settle();
    assertThat(machine.runningTasks()).isEmpty();
    assertThat(cluster.jobs().progress("job"))
        .isEqualTo(new JobProgress(JobProgress.Status.RUNNING, 0, 1, 0, 0));
  }

  @ParameterizedTest
  @CsvSource({"true, SUCCEEDED, 1", "false, RUNNING, 2"})
  void withoutAManagerTheNextAgentReportsTheEnd(
      boolean hasEnded, JobProgress.Status status, int attempts) {
    cluster.jobs().submit("job", JobSpec.of("work", 1));
    SimulatedInstance machine = firstHost();
    machine.disconnect(Duration.ofMinutes(4));
    if (hasEnded) {
      cluster.exit(machine.runningTasks().getFirst(), 0);
    }
    cluster.advance(Duration.ofSeconds(1));
    shutDown(machine);
    machine.powerOn();
    cluster.advance(Duration.ofMinutes(5));
    assertThat(cluster.jobs().progress("job").status()).isEqualTo(status);
    assertThat(cluster.jobs().tasks("job")).hasSize(attempts);
  }

  @Test
  void anAgentThatHasJustStartedDrainsTheTasksOfTheLastOne() {
    web.create("'desiredCount': 2" + WatchedService.APART);
    SimulatedInstance machine = firstHost();
    machine.restartAgent();
    machine.shutDown();
    cluster.advance(Duration.ofSeconds(25));
    assertThat(machine.runningTasks()).hasSize(1);
    assertThat(web.served()).hasSize(1).doesNotContainAnyElementsOf(machine.runningTasks());
    cluster.advanceUntil(_ -> !machine.isOn(), Duration.ofMinutes(3));
    machine.powerOn();
    web.within(10, () -> assertThat(web.served()).hasSize(2));
  }

  @ParameterizedTest
  @CsvSource({"program, CRASHED", "power, LOST_AGENT", "engine, LOST_AGENT", "shutdown, STOPPED"})
  void onlyATaskWhoseProgramHasFailedIsListedAsCrashed(String end, Diagnosis.Cause cause) {
    web.call("RunTask", "{'taskDefinition': 'work'}");
    SimulatedInstance machine = firstHost();
    String task = machine.runningTasks().getFirst();
    switch (end) {
      case "program" -> cluster.exit(task, 1);
      case "power" -> machine.powerOff();
      case "engine" -> machine.stopEngine(Duration.ofSeconds(20));
      default -> shutDown(machine);
    }
    if (!machine.isOn()) {
      machine.powerOn();
    }
    cluster.advanceUntil(
        _ -> cluster.tasks().getFirst().progress().isStopped(), Duration.ofMinutes(3));

    assertThat(web.diagnose(task).cause()).isEqualTo(cause);
  }

  @Test
  void aServiceDoesNotBlameItsProgramForALossOfPower() {
    web.create("'desiredCount': 1");
    SimulatedInstance machine = firstHost();
    machine.powerOff();
    machine.powerOn();

    web.within(30, () -> assertThat(web.why()).contains("Its program is not to blame."));
    assertThat(web.diagnose("web").cause()).isEqualTo(Diagnosis.Cause.LOST_AGENT);
  }

  @Test
  void anEndThatNoManagerHasHeardOfSurvivesALossOfPower() {
    cluster.jobs().submit("job", JobSpec.of("work", 1));
    SimulatedInstance machine = firstHost();
    machine.disconnect(Duration.ofMinutes(4));
    cluster.exit(machine.runningTasks().getFirst(), 0);
    cluster.advance(Duration.ofSeconds(10));
    machine.stopEngine(Duration.ofMinutes(6)); // So only the saved report can tell the end.
    machine.powerOff();
    machine.powerOn();
    cluster.advance(Duration.ofMinutes(5));
    assertThat(cluster.jobs().progress("job").status()).isEqualTo(JobProgress.Status.SUCCEEDED);
    assertThat(cluster.jobs().tasks("job")).hasSize(1);
  }
}
