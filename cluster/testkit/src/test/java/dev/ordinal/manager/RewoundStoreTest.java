package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Store and machines converge after the store has lost its newest changes, as in a restore. */
class RewoundStoreTest {
  @AutoClose
  private final SimulatedCluster cluster =
      SimulatedCluster.builder().shippedSchedulers(false).audit(false).start();

  private final SimulatedBackup empty = SimulatedBackup.of(cluster);
  private final SimulatedInstance instance = cluster.addInstance(InstanceSpec.of(1_024, 1_024));

  private String run() {
    String arn =
        cluster
            .call("RunTask", Map.of("taskDefinition", cluster.define("app", 100, 100)))
            .at("/tasks/0/taskArn")
            .asString();
    cluster.advance(Duration.ofSeconds(1));
    return Realm.name(Realm.Kind.TASK, arn);
  }

  private List<String> unknown() {
    return cluster.catalog().instance(cluster.name(), instance.id()).orElseThrow().unknownTasks();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAgentReportsAgain(boolean hasEnded) {
    cluster.taskBehavior(_ -> TaskBehavior.endless().startsIn(Duration.ofSeconds(2)));
    String task = run();
    SimulatedBackup pending = SimulatedBackup.of(cluster);
    cluster.advance(Duration.ofSeconds(2));
    if (hasEnded) {
      cluster.exit(task, 0);
      cluster.advance(Duration.ofSeconds(1));
    }
    pending.restore();
    assertThat(cluster.tasks().getFirst().progress().lastStatus())
        .isEqualTo(hasEnded ? TaskStatus.STOPPED : TaskStatus.RUNNING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tasks", "instance", "agent"})
  void unknownTasksAreShownAndRunUntilTheyAreStopped(String lost) {
    SimulatedBackup backup = lost.equals("instance") ? empty : SimulatedBackup.of(cluster);
    String first = run();
    String second = run();
    if (lost.equals("agent")) {
      instance.restartAgent();
    }
    backup.restore();
    assertThat(unknown()).hasSize(2);
    assertThatThrownBy(() -> stop("other")).hasMessageContaining("No instance has");
    stop(first);
    assertThat(instance.runningTasks()).containsExactly(second);
    stop();
    assertThat(instance.runningTasks()).isEmpty();
    assertThat(unknown()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void deregistrationStopsUnknownTasks(boolean hasAgentRestarted) {
    SimulatedBackup backup = SimulatedBackup.of(cluster);
    run();
    backup.restore();
    if (hasAgentRestarted) {
      instance.restartAgent();
      cluster.advance(Duration.ofMinutes(1));
    }
    assertThat(unknown()).hasSize(1);

    cluster.call(
        "DeregisterContainerInstance", Map.of("containerInstance", instance.id(), "force", true));
    cluster.advance(Duration.ofSeconds(10));

    assertThat(instance.runningTasks()).isEmpty();
  }

  private void stop(String... tasks) {
    assertThat(StopUnknownVerb.stop(cluster.store(), cluster.name(), List.of(tasks))).hasSize(1);
    cluster.advance(Duration.ofSeconds(61));
  }

  @Test
  void aMachineWhoseCloneTookOverAfterACrashRemovesItsTasks() {
    run();
    instance.crashAgent();
    cluster.addClone(instance);
    cluster.advance(Duration.ofSeconds(10));
    instance.restartAgent();
    cluster.advance(Duration.ofMinutes(3));
    assertThat(instance.runningTasks()).isEmpty();
  }

  @Test
  void aMachineWhoseCloneTookOverInAPartitionStopsItsTasks() {
    run();
    instance.disconnect(Duration.ofSeconds(60));
    SimulatedInstance clone = cluster.addClone(instance);
    cluster.advance(Duration.ofSeconds(60));
    cluster.recover();
    cluster.advance(Duration.ofSeconds(2));
    assertThat(instance.runningTasks()).isEmpty();
    assertThat(instance.id()).isNotEqualTo(clone.id());
  }
}
