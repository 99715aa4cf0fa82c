package dev.ordinal.manager.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedManager;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.sweep.Repeatable;
import dev.ordinal.testsupport.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Services that scale by themselves. Each of two managers sees only the tasks of its agent. */
@Tag("cluster")
class ScalingIT {
  private static SimulatedCluster start(long seed) {
    SimulatedCluster cluster =
        SimulatedCluster.builder().seed(seed).managers(2).shippedSchedulers(false).start();
    cluster.serviceScheduler();
    cluster.addInstances(2, 1_000, 100);
    return cluster;
  }

  @Test
  void itFollowsStepsButNoSpikeAndKeepsItsCooldownWhenAllManagersRestart() {
    try (SimulatedCluster cluster = start(1)) {
      ScaledService web = new ScaledService(cluster);
      web.bear(90, 60);
      long order = cluster.catalog().order();
      web.bear(900, 30);
      web.bear(90, 40);
      assertThat(cluster.catalog().order()).as("samples are no commits").isEqualTo(order);

      web.startTime = Duration.ofSeconds(80);
      web.bear(190, 120);
      assertThat(web.counts).containsExactly(2, 4);
      cluster.managers().forEach(SimulatedManager::restart);
      web.bear(290, 170);
      assertThat(web.counts).containsExactly(2, 4);
      web.bear(290, 200);
      web.bear(120, 380);

      assertThat(web.counts).containsExactly(2, 4, 6, 3);
      assertThat(web.events())
          .contains(
              "(service web) has scaled from 2 to 4 tasks: its tasks used 95 % of their CPU,"
                  + " and policy cpu aims at 50 %.");
    }
  }

  @Test
  void itStopsAtTheCeilingOfItsShareAndSaysSoOnce() {
    try (SimulatedCluster cluster = start(1)) {
      cluster.shares().setQuota("default", Amounts.NONE, Amounts.UNLIMITED.withCpu(350));
      ScaledService web = new ScaledService(cluster);

      web.bear(400, 420);

      assertThat(web.counts).containsExactly(2, 3);
      assertThat(web.events())
          .containsOnlyOnce("(service web) cannot scale: its share is at its ceiling.");
    }
  }

  @Test
  @Tag("long")
  void itShrinksNeitherDuringADeploymentNorWithoutMeasurements() {
    try (SimulatedCluster cluster = start(1)) {
      ScaledService web = new ScaledService(cluster);
      web.bear(0, 60);
      cluster.loop().stayAwakeWhile(() -> true);
      cluster.taskBehavior(_ -> TaskBehavior.endless().startsIn(Duration.ofMinutes(8)));
      cluster.call("UpdateService", Map.of("service", "web", "forceNewDeployment", true));

      web.bear(0, 1_200);

      assertThat(web.counts).containsExactly(2);
      assertThat(web.events()).filteredOn(each -> each.contains("CPU is unknown")).hasSize(1);
    }
  }

  @Test
  @Tag("sweep")
  void afterEachStepTheCountMovesOneWayAndSettles() {
    Seeds.sweep(seed ->
        Repeatable.run(
            "ScalingIT#afterEachStepTheCountMovesOneWayAndSettles", seed, ScalingIT::followSteps));
  }

  private static void followSteps(long seed) {
    Random random = new Random(seed);
    try (SimulatedCluster cluster = start(seed)) {
      ScaledService web = new ScaledService(cluster);
      for (int step = 0; step < 4; step++) {
        int load = random.nextInt(20, 480);
        int first = web.counts.size() - 1;
        web.startTime = Duration.ofSeconds(random.nextInt(180));
        SimulatedManager lost = cluster.managers().get(random.nextInt(2));
        web.bear(load, random.nextInt(120));
        lost.crash();
        web.bear(load, 120);
        lost.restart();
        web.bear(load, 900);
        List<Integer> path = List.copyOf(web.counts.subList(first, web.counts.size()));
        web.bear(10 * load, 20);
        web.bear(load, 400);

        assertThat(path.getFirst() < path.getLast() ? path : path.reversed()).isSorted();
        assertThat(path.getLast()).isBetween(Math.ceilDiv(load, 51), Math.ceilDiv(load, 45));
        assertThat(web.counts).hasSize(first + path.size());
      }
    }
  }
}
