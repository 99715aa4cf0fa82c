package dev.ordinal.services;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.testkit.Program;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.SimulatedScheduler;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** One part fails and stays so. A service reaches its count, or its diagnosis names the part. */
class OnePartFailsIT {
  private static final Duration FOR_GOOD = Duration.ofDays(1);

  private final SimulatedCluster cluster =
      SimulatedCluster.builder().managers(2).shippedSchedulers(false).start();
  private final WatchedService web = new WatchedService(cluster);

  enum OfInstance {
    POWER_OFF,
    DEAD_AGENT,
    FROZEN_AGENT,
    CUT_OFF,
    NO_ENGINE,
    FULL_DISK,
    FAILING_STARTS,
    HANGING_STARTS;

    void strike(SimulatedInstance instance) {
      switch (this) {
        case POWER_OFF -> instance.powerOff();
        case DEAD_AGENT -> instance.crashAgent();
        case FROZEN_AGENT -> instance.freezeAgent(FOR_GOOD);
        case CUT_OFF -> instance.disconnect(FOR_GOOD);
        case NO_ENGINE -> instance.stopEngine(FOR_GOOD);
        case FULL_DISK -> instance.fillDisk(FOR_GOOD);
        case FAILING_STARTS -> instance.failStarts(FOR_GOOD);
        case HANGING_STARTS -> instance.hangStarts(FOR_GOOD);
      }
    }

    int secondsMax() {
      return switch (this) {
        case FAILING_STARTS -> 15;
        case HANGING_STARTS -> 210;
        default -> 120;
      };
    }

    String cause() {
      return switch (this) {
        case POWER_OFF, DEAD_AGENT, FROZEN_AGENT, CUT_OFF -> "instance %s is not connected";
        case NO_ENGINE, FULL_DISK -> "Instance %s is impaired";
        case FAILING_STARTS, HANGING_STARTS -> "failed on instance %s";
      };
    }
  }

  enum OfProgram {
    DEAD,
    FROZEN,
    CUT_OFF;

    void strike(Program program) {
      switch (this) {
        case DEAD -> program.crash();
        case FROZEN -> program.freeze(FOR_GOOD);
        case CUT_OFF -> program.cutOff(FOR_GOOD);
      }
    }
  }

  @BeforeEach
  void start() {
    web.addInstances(3);
    cluster.serviceScheduler();
  }

  @AfterEach
  void close() {
    cluster.close();
  }

  /** Ends a task, right after {@code fault} has struck its instance. */
  private SimulatedInstance strike(OfInstance fault) {
    SimulatedInstance instance = cluster.instance(cluster.running().getFirst().instanceId());
    fault.strike(instance);
    endTasks(instance);
    return instance;
  }

  private void endTasks(SimulatedInstance instance) {
    instance.runningTasks().forEach(task -> cluster.exit(task, 1));
  }

  private void awaitCount(int seconds) {
    web.within(seconds, () -> assertThat(web.served()).hasSize(3).hasSameElementsAs(web.running()));
  }

  @ParameterizedTest
  @EnumSource
  void tasksLeaveAFaultyInstanceEvenWithTheTightestLimits(OfInstance fault) {
    web.create("'desiredCount': 3" + WatchedService.limits(100, 100));
    SimulatedInstance _ = strike(fault);
    awaitCount(fault.secondsMax());
  }

  @ParameterizedTest
  @EnumSource
  void withoutRoomTheFaultyInstanceIsNamed(OfInstance fault) {
    web.create("'desiredCount': 3" + WatchedService.APART);
    String cause = fault.cause().formatted(Phrases.shortId(strike(fault).id()));
    web.within(
        fault.secondsMax(), () -> assertThat(web.why()).contains("runs 2 of 3 tasks", cause));
    web.addInstances(1);
    awaitCount(fault.secondsMax());
  }

  @ParameterizedTest
  @EnumSource
  void theOtherManagerTakesOver(OfProgram fault) {
    web.create("'desiredCount': 3" + WatchedService.APART);
    fault.strike(cluster.managers().getFirst());
    cluster.instances().forEach(this::endTasks);
    awaitCount(60);
  }

  @ParameterizedTest
  @EnumSource
  void theOtherSchedulerTakesOverAndTheLossOfBothIsNamed(OfProgram fault) {
    SimulatedScheduler other = cluster.serviceScheduler();
    web.create("'desiredCount': 3");
    fault.strike(cluster.schedulers().getFirst());
    cluster.instances().forEach(this::endTasks);
    awaitCount(30);
    fault.strike(other);
    web.within(30, () -> assertThat(web.why()).contains("No service scheduler is running"));
  }
}
