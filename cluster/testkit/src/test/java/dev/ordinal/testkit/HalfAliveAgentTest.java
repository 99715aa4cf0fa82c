package dev.ordinal.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Realm;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Agents leave managers that are half alive, and say when their machine is. */
class HalfAliveAgentTest {
  private static final Duration LONG = Duration.ofMinutes(4);

  @AutoClose
  private final SimulatedCluster cluster =
      SimulatedCluster.builder().managers(2).shippedSchedulers(false).start();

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

  private Optional<String> connection() {
    return cluster.catalog().connection(cluster.name(), instance.id());
  }

  private String health() {
    return cluster
        .call(
            "DescribeContainerInstances",
            Map.of(
                "containerInstances",
                List.of(instance.id()),
                "include",
                List.of("CONTAINER_INSTANCE_HEALTH")))
        .at("/containerInstances/0/healthStatus")
        .toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"engine", "disk"})
  void anImpairedInstanceGetsNoTasksAndSaysWhy(String part) {
    if (part.equals("engine")) {
      instance.stopEngine(Duration.ofSeconds(20));
    } else {
      instance.fillDisk(Duration.ofSeconds(20));
    }
    cluster.advance(Duration.ofSeconds(11));
    assertThat(health()).contains("IMPAIRED", part);
    instance.restartAgent();
    cluster.advance(Duration.ofSeconds(2));
    assertThat(connection()).isEmpty();
    cluster.recover();
    assertThat(health()).contains("OK");
    assertThat(List.of(run())).isEqualTo(instance.runningTasks());
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anAgentLeavesAManagerThatIsFrozenOrCutOff(boolean isFrozen) {
    Optional<String> before = connection();
    if (isFrozen) {
      cluster.managers().getLast().freeze(LONG);
    } else {
      cluster.managers().getLast().cutOff(LONG);
    }
    cluster.advance(Duration.ofSeconds(isFrozen ? 16 : 21));
    assertThat(connection()).isPresent().isNotEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void heartbeatsAndRepeatedStatusesWriteNothing(boolean isImpaired) {
    run();
    if (isImpaired) {
      instance.fillDisk(LONG);
    }
    cluster.advance(Duration.ofSeconds(15));
    long before = cluster.catalog().order();
    cluster.advance(Duration.ofSeconds(130));
    assertThat(cluster.catalog().order()).isEqualTo(before);
  }

  @Test
  void aStartThatHangsFails() {
    instance.hangStarts(LONG);
    run();
    cluster.eventually(
        "given up",
        Duration.ofSeconds(200),
        _ ->
            assertThat(cluster.tasks().getFirst().progress().stoppedReason())
                .contains("within 3 minutes"));
    cluster.recover();
    assertThat(instance.runningTasks()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"connected", "cut off", "crashed", "stopping one"})
  void aForcedDeregistrationEndsTheTasksOfAnAgentThatIs(String state) {
    String task = run();
    if (state.equals("cut off")) {
      instance.disconnect(Duration.ofMinutes(1));
    } else if (state.equals("crashed")) {
      instance.crashAgent();
    } else if (state.equals("stopping one")) {
      instance.slowStops(Duration.ofSeconds(5));
      cluster.call("StopTask", Map.of("task", task));
    }
    cluster.call(
        "DeregisterContainerInstance", Map.of("containerInstance", instance.id(), "force", true));
    if (!instance.isRunning()) {
      instance.restartAgent();
    }
    cluster.recover();
    assertThat(instance.runningTasks()).isEmpty();
  }

  @Test
  void aCloneLeavesItsOriginalAloneAndBecomesANewInstance() {
    Optional<String> before = connection();
    SimulatedInstance clone = cluster.addClone(instance);
    String task = run();
    cluster.advance(Duration.ofSeconds(130));
    assertThat(connection()).isEqualTo(before);
    assertThat(instance.runningTasks()).containsExactly(task);
    assertThat(clone.id()).isNotEqualTo(instance.id());
    assertThat(cluster.catalog().isConnected(cluster.name(), clone.id())).isTrue();
  }

  @Test
  void clonesThatStartTogetherRunATaskOnce() {
    instance.crashAgent();
    cluster.advance(Duration.ofSeconds(1));
    List<SimulatedInstance> clones =
        Stream.generate(() -> cluster.addClone(instance)).limit(3).toList();
    cluster.advance(Duration.ofSeconds(10));
    String task = run();
    cluster.advance(Duration.ofSeconds(140));
    assertThat(clones).extracting(SimulatedInstance::id).doesNotHaveDuplicates();
    assertThat(clones).flatExtracting(SimulatedInstance::runningTasks).containsExactly(task);
  }
}
