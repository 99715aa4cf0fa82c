package dev.ordinal.manager;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.ordinal.client.Counter;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Row;
import dev.ordinal.client.Transaction;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Store and machines converge after the store has lost its newest changes, as in a restore. */
class RewoundStoreTest {
  @AutoClose
  private final SimulatedCluster cluster =
      SimulatedCluster.builder().shippedSchedulers(false).audit(false).start();

  private final List<Row> empty = backUp();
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

  private List<Row> backUp() {
    return cluster
        .client()
        .snapshot()
        .scan(KeyRange.prefix("ecs/"))
        .filter(row -> !row.key().text().matches("ecs/(agents|managers)/.*"))
        .toList();
  }

  private void restore(List<Row> backup) {
    cluster.managers().getFirst().crash();
    commit(backUp().stream().map(row -> Operation.delete(row.key())));
    commit(
        backup.stream()
            .map(row ->
                row.content() instanceof Counter counter
                    ? Operation.createCounter(row.key(), counter)
                    : Operation.put(row.key(), row.value())));
    cluster.managers().getFirst().restart();
    cluster.advance(Duration.ofSeconds(15));
  }

  private void commit(Stream<Operation> writes) {
    Transaction.Builder all = Transaction.blind();
    writes.forEach(write -> all.operation(write.asBlind()));
    assertThat(cluster.client().commit(all.build()).isCommitted()).isTrue();
  }

  private List<String> unknown() {
    return cluster.catalog().instance(cluster.name(), instance.id()).orElseThrow().unknownTasks();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAgentReportsAgain(boolean hasEnded) {
    cluster.taskBehavior(_ -> TaskBehavior.endless().startsIn(Duration.ofSeconds(2)));
    String task = run();
    List<Row> pending = backUp();
    cluster.advance(Duration.ofSeconds(2));
    if (hasEnded) {
      cluster.exit(task, 0);
      cluster.advance(Duration.ofSeconds(1));
    }
    restore(pending);
    assertThat(cluster.tasks().getFirst().progress().lastStatus())
        .isEqualTo(hasEnded ? TaskStatus.STOPPED : TaskStatus.RUNNING);
  }

  @ParameterizedTest
  @ValueSource(strings = {"tasks", "instance", "agent"})
  void unknownTasksAreShownAndRunUntilTheyAreStopped(String lost) {
    List<Row> backup = lost.equals("instance") ? empty : backUp();
    String first = run();
    String second = run();
    if (lost.equals("agent")) {
      instance.restartAgent();
    }
    restore(backup);
    assertThat(unknown()).hasSize(2);
    assertThatThrownBy(() -> stop("other")).hasMessageContaining("No instance has");
    stop(first);
    assertThat(instance.runningTasks()).containsExactly(second);
    stop();
    assertThat(instance.runningTasks()).isEmpty();
    assertThat(unknown()).isEmpty();
  }

  private void stop(String... tasks) {
    assertThat(StopUnknownVerb.stop(cluster.store(), cluster.name(), List.of(tasks))).hasSize(1);
    cluster.advance(Duration.ofSeconds(61));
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
