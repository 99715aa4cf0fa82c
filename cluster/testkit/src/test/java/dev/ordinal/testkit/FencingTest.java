package dev.ordinal.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.testkit.loop.IdleSkipping;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent that is cut off stops the tasks that managers may give up. */
class FencingTest {
  private static final Duration LONG = Duration.ofMinutes(2);

  @AutoClose
  private final SimulatedCluster cluster =
      SimulatedCluster.builder().managers(2).shippedSchedulers(false).start();

  private final SimulatedInstance instance = cluster.addInstance(InstanceSpec.of(1_024, 1_024));
  private final String definition = cluster.define("app", 100, 100);

  private String run(boolean hasLimit) {
    List<?> tags =
        hasLimit ? List.of(Map.of("key", TaskLimits.LOST_AFTER_TAG, "value", "60")) : List.of();
    String arn =
        cluster
            .call("RunTask", Map.of("taskDefinition", definition, "tags", tags))
            .at("/tasks/0/taskArn")
            .asString();
    pass(1);
    return Realm.name(Realm.Kind.TASK, arn);
  }

  private void pass(int seconds) {
    cluster.loop().runUntil(cluster.now().plusSeconds(seconds), IdleSkipping.NEVER);
  }

  private void assertCutOff(String id) {
    cluster.recover();
    Task task = cluster.catalog().task(cluster.name(), id).orElseThrow().value();
    assertThat(task.progress().isStopped()).isTrue();
    assertThat(task.progress().stoppedReason()).startsWith(Task.CUT_OFF);
    assertThat(AttemptEnd.of(task).isInterruption()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"network", "store", "disk", "restart", "restarts"})
  void aTaskWithALimitIsKilledInTimeAndOthersRunOn(String fault) {
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsIn(LONG));
    String plain = run(false);
    String fenced = run(true);
    switch (fault) {
      case "store" -> cluster.managers().forEach(manager -> manager.cutOff(LONG));
      case "disk" -> instance.fillDisk(LONG);
      default -> instance.disconnect(LONG);
    }
    pass(50);
    if (fault.startsWith("restart")) {
      instance.restartAgent();
    }
    pass(14);
    assertThat(instance.runningTasks()).containsExactlyInAnyOrder(plain, fenced);
    if (fault.equals("restarts")) {
      instance.restartAgent();
    }
    // The store has the instance as connected until a check has failed twice, or a lease has ended.
    pass(fault.equals("store") || fault.equals("disk") ? 17 : 7);

    assertThat(instance.runningTasks()).containsExactly(plain);
    assertCutOff(fenced);
  }

  @Test
  void aTaskThatAnswersTheSignalWithZeroHasNotSucceeded() {
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsWith(0));
    String task = run(true);
    instance.disconnect(Duration.ofSeconds(65));
    pass(61);
    assertThat(instance.runningTasks()).isEmpty();
    instance.restartAgent();
    assertCutOff(task);
  }

  @Test
  void shortFaultsStopNothing() {
    String task = run(true);
    instance.disconnect(Duration.ofSeconds(20));
    pass(70);
    instance.restartAgent();
    cluster.managers().getLast().freeze(Duration.ofSeconds(30));
    pass(70);
    assertThat(instance.runningTasks()).containsExactly(task);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aTaskThatIsLateDoesNotStart(boolean hangs) {
    if (hangs) {
      instance.hangStarts(Duration.ofSeconds(80));
    } else {
      cluster.taskBehavior(_ -> TaskBehavior.endless().startsIn(Duration.ofSeconds(80)));
    }
    String task = run(true);
    instance.disconnect(LONG);
    pass(90);
    assertCutOff(task);
    assertThat(cluster.tasks().getFirst().progress().containers().getFirst().exitCode()).isNull();
  }

  @Test
  void heartbeatsThatWaitedForAFrozenAgentRenewNothing() {
    String task = run(true);
    instance.freezeAgent(Duration.ofSeconds(40));
    pass(20);
    instance.disconnect(LONG);
    pass(62);
    assertThat(instance.runningTasks()).isEmpty();
    assertCutOff(task);
  }

  @Test
  void aTaskThatWasPlacedBeforeItsAgentCameBackStarts() {
    instance.freezeAgent(Duration.ofSeconds(5));
    String task = run(true);
    instance.restartAgent();
    cluster.recover();
    assertThat(instance.runningTasks()).containsExactly(task);
  }

  @ParameterizedTest
  @CsvSource({"true, 80", "true, 200", "false, 80", "false, 200"})
  void theWatchdogKillsForAnAgentThatIsDeadOrFrozen(boolean isDead, int seconds) {
    String plain = run(false);
    String fenced = run(true);
    if (isDead) {
      instance.crashAgent();
    } else {
      instance.freezeAgent(Duration.ofSeconds(seconds));
    }
    pass(60);
    assertThat(instance.runningTasks()).hasSize(2);
    pass(15);
    assertThat(instance.runningTasks()).containsExactly(plain);
    pass(seconds - 75);
    if (isDead) {
      instance.restartAgent();
    }
    assertCutOff(fenced);
  }
}
