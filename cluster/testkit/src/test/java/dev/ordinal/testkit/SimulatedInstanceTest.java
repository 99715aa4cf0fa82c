package dev.ordinal.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SimulatedInstanceTest {

  private final SimulatedCluster cluster =
      SimulatedCluster.builder().shippedSchedulers(false).start();
  private final SimulatedInstance instance = cluster.addInstance(InstanceSpec.of(1_024, 1_024));

  @AfterEach
  void close() {
    cluster.close();
  }

  private String run(TaskBehavior behavior) {
    cluster.taskBehavior(_ -> behavior);
    cluster.call("RunTask", Map.of("taskDefinition", cluster.define("app", 100, 100)));
    cluster.settle();
    return cluster.tasks().getFirst().id();
  }

  private Task.Progress progress() {
    return cluster.tasks().getFirst().progress();
  }

  private void assertExit(int code) {
    assertThat(progress().isStopped()).isTrue();
    assertThat(progress().containers().getFirst().exitCode()).isEqualTo(code);
  }

  private boolean isConnected() {
    return cluster.catalog().isConnected(cluster.name(), instance.id());
  }

  @Test
  void aTaskStartsAndExitsOnTimeAndIsForgottenAfterADay() {
    run(TaskBehavior.exitsAfter(Duration.ofDays(100), 3).startsIn(Duration.ofMinutes(1)));
    assertThat(progress().lastStatus()).isEqualTo(TaskStatus.PENDING);
    cluster.advance(Duration.ofDays(100));
    assertThat(cluster.running()).hasSize(1);
    cluster.advance(Duration.ofMinutes(1));
    assertExit(3);
    cluster.advance(Duration.ofDays(1));
    cluster.eventually(
        "forgotten", Duration.ofMinutes(2), _ -> assertThat(cluster.tasks()).isEmpty());
  }

  @Test
  void aFailedStartHasItsReason() {
    run(TaskBehavior.failsToStart("no such image"));
    assertThat(progress().stoppedReason()).contains("failed to start", "no such image");
  }

  @Test
  void aSlowTaskIsKilledAfterItsStopTimeout() {
    String task = run(TaskBehavior.endless().stopsIn(Duration.ofHours(1)));
    cluster.call("StopTask", Map.of("task", task));
    cluster.advance(Duration.ofSeconds(29));
    assertThat(instance.runningTasks()).containsExactly(task);
    cluster.advance(Duration.ofSeconds(2));
    assertExit(137);
  }

  @Test
  void aNewAgentReportsWhatExitedWithoutOne() {
    String task = run(TaskBehavior.endless());
    instance.crashAgent();
    cluster.exit(task, 7);
    cluster.settle();
    assertThat(isConnected()).isFalse();
    assertThat(cluster.running()).hasSize(1);
    instance.restartAgent();
    cluster.recover();
    assertExit(7);
  }

  @Test
  void aLossOfPowerIsNoticedOnlyByItsSilence() {
    run(TaskBehavior.endless());
    instance.powerOff();
    cluster.advance(Duration.ofSeconds(30));
    assertThat(isConnected()).isTrue();
    cluster.settle();
    assertThat(isConnected()).isFalse();
    instance.powerOn();
    cluster.recover();
    assertExit(255);
  }

  @Test
  void aTaskOutlivesAPartitionAndItsManager() {
    String task = run(TaskBehavior.endless());
    instance.disconnect(Duration.ofMinutes(5));
    cluster.managers().getFirst().restart();
    cluster.recover();
    assertThat(isConnected()).isTrue();
    assertThat(instance.runningTasks()).containsExactly(task);
  }

  @Test
  void anExceptionOfABehaviorFailsTheTest() {
    cluster.taskBehavior(_ -> {
      throw new IllegalStateException("mine");
    });
    assertThatThrownBy(
            () -> {
              cluster.call("RunTask", Map.of("taskDefinition", cluster.define("app", 1, 10)));
              cluster.settle();
            })
        .hasRootCauseMessage("mine");
  }

  @Test
  void aBrokenRuleNamesTheSeedTheFaultsAndTheTransactions() {
    String task = run(TaskBehavior.endless());
    instance.crashAgent();
    Task running = cluster.tasks().getFirst();
    Task.Progress ended = running.progress().ended("given up", new Moment(0));
    assertThatThrownBy(() -> cluster.store().update(draft -> draft.update(running, ended)))
        .hasMessageContainingAll(
            "seed 1 breaks the rule 'ENDED'",
            "fault: the agent of instance-1 crashes",
            task + " of family:app is PENDING",
            task + " on instance-1 starts",
            "is STOPPED: given up");
  }

  @Test
  void aRuleOfTheTestSeesEveryState() {
    cluster.always(
        "nothing runs",
        seen -> assertThat(seen.count(cluster.name(), ClusterCounter.RUNNING)).isZero());
    assertThatThrownBy(() -> run(TaskBehavior.exitsAfter(Duration.ofMillis(1))))
        .hasMessageContainingAll("'nothing runs'", "is RUNNING");
  }

  @Test
  void aGoalThatIsMissedIsABrokenRule() {
    assertThatThrownBy(() ->
            cluster.eventually(
                "busy", Duration.ofDays(1), _ -> assertThat(cluster.tasks()).isNotEmpty()))
        .hasMessageContaining("seed 1 breaks the rule 'busy'");
  }
}
