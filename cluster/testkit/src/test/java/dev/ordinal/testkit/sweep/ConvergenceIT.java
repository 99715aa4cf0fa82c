package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.SimulatedBackup;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testsupport.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Store and machines converge after restores, clones and forced deregistrations among random
 * faults. Restores and clones break the rules of each moment, so only the end is judged.
 */
@Tag("cluster")
class ConvergenceIT {
  private static final int ROUNDS = 2;
  private static final int STEPS = 3;

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void inTheEndExactlyTheStoredTasksRun(long seed) {
    Repeatable.run("ConvergenceIT#unusedSeedsConverge", seed, ConvergenceIT::converge);
  }

  @Test
  @Tag("sweep")
  void unusedSeedsConverge() {
    Seeds.sweep(this::inTheEndExactlyTheStoredTasksRun);
  }

  private static void converge(long seed) {
    RandomGenerator random = new SplittableRandom(~seed);
    try (SimulatedCluster cluster =
        SimulatedCluster.builder()
            .seed(seed)
            .managers(random.nextInt(1, 3))
            .shippedSchedulers(false)
            .audit(false)
            .start()) {
      cluster.addInstances(SeededRun.INSTANCES_MIN, SeededRun.INSTANCE);
      cluster.taskBehavior(task -> SeededRun.behavior(task, random));
      Work work = ServiceWork.create(cluster, random);
      work.startScheduler();
      for (int round = 0; round < ROUNDS; round++) {
        disturb(cluster, work, random);
      }
      cluster.eventually(
          "CONVERGED",
          SeededRun.RECOVERY_MAX,
          seen -> {
            repair(cluster, seen);
            work.assertDone(seen);
            assertSameTasks(cluster, seen);
          });
    }
  }

  private static void disturb(SimulatedCluster cluster, Work work, RandomGenerator random) {
    step(cluster, work, random);
    SimulatedBackup backup = SimulatedBackup.of(cluster);
    cluster.startFaults();
    for (int step = 0; step < STEPS; step++) {
      step(cluster, work, random);
    }
    SimulatedInstance victim = SeededRun.some(cluster.instances(), 1, random).getFirst();
    switch (random.nextInt(3)) {
      case 0 -> cluster.addClone(victim);
      case 1 -> SeededRun.deregister(cluster, victim.id());
      default -> {}
    }
    step(cluster, work, random);
    cluster.recover();
    awaitOwnInstances(cluster);
    if (random.nextBoolean()) {
      backup.restore();
      awaitOwnInstances(cluster);
    }
  }

  private static void step(SimulatedCluster cluster, Work work, RandomGenerator random) {
    SeededRun.request(work::step);
    cluster.advance(Duration.ofMillis(random.nextInt(5_000)));
  }

  private static void awaitOwnInstances(SimulatedCluster cluster) {
    cluster.eventually(
        "APART",
        SeededRun.RECOVERY_MAX,
        _ -> assertThat(instanceIds(cluster)).doesNotHaveDuplicates());
    SeededRun.registerAgain(cluster);
  }

  /** An agent has no ID while it registers again. */
  private static List<String> instanceIds(SimulatedCluster cluster) {
    try {
      return cluster.instances().stream().map(SimulatedInstance::id).toList();
    } catch (NoSuchElementException missing) {
      throw new AssertionError("an agent has not registered yet", missing);
    }
  }

  /** An operator stops the unknown tasks, and removes the instances that have no machine. */
  private static void repair(SimulatedCluster cluster, Catalog seen) {
    SimulatedBackup.stopUnknownTasks(cluster);
    List<String> real = instanceIds(cluster);
    seen.fleet(cluster.name()).instances().stream()
        .filter(each -> !real.contains(each.id()))
        .forEach(each -> SeededRun.deregister(cluster, each.id()));
  }

  private static void assertSameTasks(SimulatedCluster cluster, Catalog seen) {
    for (SimulatedInstance each : cluster.instances()) {
      assertThat(seen.isConnected(cluster.name(), each.id())).as("%s is connected", each).isTrue();
      assertThat(seen.tasksOn(cluster.name(), each.id()))
          .extracting(task -> task.value().id())
          .as("the stored tasks of %s", each)
          .containsExactlyInAnyOrderElementsOf(each.runningTasks());
    }
  }
}
