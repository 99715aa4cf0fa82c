package dev.ordinal.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.model.MachineFault;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.machine.SimulatedEngine;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An agent marks the ends that its machine is to blame for, and no others. */
class MachineFaultTest {
  private static final Duration MOMENT = Duration.ofSeconds(1);

  @AutoClose
  private final SimulatedCluster cluster =
      SimulatedCluster.builder().shippedSchedulers(false).start();

  private final SimulatedInstance instance =
      cluster.addInstance(InstanceSpec.of(1_024, 1_024).withGpus(2));

  private void run(int gpus) {
    String needs = gpus == 0 ? "" : "{'type': 'GPU', 'value': '%d'}".formatted(gpus);
    cluster.call(
        "RegisterTaskDefinition",
        """
        {'family': 'app', 'containerDefinitions': [
          {'name': 'main', 'image': 'any', 'memory': 10, 'resourceRequirements': [%s]}]}
        """
            .formatted(needs)
            .replace('\'', '"'));
    cluster.call("RunTask", Map.of("taskDefinition", "app"));
    cluster.advance(MOMENT);
  }

  private List<MachineFault> faults() {
    Task task = cluster.tasks().getFirst();
    assertThat(task.progress().isStopped()).isTrue();
    return MachineFault.of(task);
  }

  @ParameterizedTest
  @ValueSource(strings = {"FAILS_STARTS", "LACKS_SPACE", "HANGS_IN_STARTS"})
  void aMachineThatStartsNothingIsToBlame(SimulatedEngine.Defect defect) {
    Runnable mend = instance.engine().impair(defect);
    run(1);
    cluster.eventually(
        "marked",
        Duration.ofSeconds(200),
        _ -> assertThat(faults()).containsExactly(MachineFault.INSTANCE));
    mend.run();
  }

  @Test
  void onlyTheBrokenGpuIsToBlame() {
    instance.engine().breakGpu("1");
    run(2);
    assertThat(faults()).containsExactly(MachineFault.ofGpus(List.of("1")));
  }

  @Test
  void anEarlierTrialDoesNotClearAGpu() {
    cluster.taskBehavior(_ -> TaskBehavior.failsToStart("no such command"));
    run(2);
    instance.engine().breakGpu("0");
    run(2);
    assertThat(cluster.tasks())
        .flatMap(MachineFault::of)
        .containsExactly(MachineFault.ofGpus(List.of("0")));
  }

  @Test
  void aSilentRegistryIsToBlame() {
    instance.engine().impair(SimulatedEngine.Defect.FAILS_PULLS);
    run(0);
    assertThat(faults()).containsExactly(MachineFault.REGISTRY);
  }

  @ParameterizedTest
  @ValueSource(strings = {"no such command", "no such command [fault of the instance]"})
  void aTaskCannotBlameAHealthyMachine(String reason) {
    cluster.taskBehavior(_ -> TaskBehavior.failsToStart(reason));
    run(2);
    assertThat(faults()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aMachineThatEndsAContainerIsToBlame(boolean losesPower) {
    run(0);
    if (losesPower) {
      instance.powerOff();
      instance.powerOn();
    } else {
      instance.stopEngine(MOMENT);
    }
    cluster.recover();
    assertThat(faults()).containsExactly(MachineFault.INSTANCE);
  }

  @Test
  void aTaskThatEndsWhileItsAgentIsDownKeepsItsSuccess() {
    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(5)));
    run(0);
    instance.crashAgent();
    cluster.advance(Duration.ofSeconds(10));
    instance.restartAgent();
    cluster.recover();
    assertThat(AttemptEnd.of(cluster.tasks().getFirst()).isSuccess()).isTrue();
  }

  @Test
  void aRequestedStopIsNoFaultAndKeepsItsExitCode() {
    cluster.taskBehavior(_ -> TaskBehavior.endless().stopsWith(0));
    run(0);
    cluster.call("StopTask", Map.of("task", cluster.tasks().getFirst().taskArn()));
    cluster.advance(MOMENT);
    assertThat(faults()).isEmpty();
    assertThat(cluster.tasks().getFirst().progress().containers().getFirst().exitCode()).isZero();
  }
}
