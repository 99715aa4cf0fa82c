package dev.ordinal.manager.scaling;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.catalog.ServiceRecords;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.sweep.Repeatable;
import dev.ordinal.testsupport.Seeds;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A service scales and is deployed while ceilings, rivals and lost machines take its capacity. */
@Tag("cluster")
class ShortOfRoomIT {
  enum Shortage {
    CEILING,
    PREEMPTION,
    LOST_MACHINE
  }

  @ParameterizedTest
  @EnumSource
  void aDeploymentEndsOnceTheLoadHasGone(Shortage shortage) {
    run(1, List.of(shortage));
  }

  @Test
  @Tag("sweep")
  void soItDoesAfterAnyMixOfShortages() {
    Seeds.sweep(seed ->
        Repeatable.run("ShortOfRoomIT#soItDoesAfterAnyMixOfShortages", seed, ShortOfRoomIT::mix));
  }

  private static void mix(long seed) {
    Random random = new Random(seed);
    List<Shortage> all = new ArrayList<>(List.of(Shortage.values()));
    Collections.shuffle(all, random);
    run(seed, all.subList(0, random.nextInt(all.size()) + 1));
  }

  private static void run(long seed, List<Shortage> shortages) {
    Random random = new Random(seed);
    try (SimulatedCluster cluster =
        SimulatedCluster.builder().seed(seed).shippedSchedulers(false).start()) {
      cluster.serviceScheduler();
      cluster.addInstances(3, 200, 100);
      ScaledService web = new ScaledService(cluster);
      web.limit = 100;
      web.startTime = Duration.ofSeconds(random.nextInt(20));
      web.bear(900, random.nextInt(120, 300));
      int deploysBefore = random.nextInt(shortages.size());
      for (Shortage shortage : shortages) {
        if (shortage == shortages.get(deploysBefore)) {
          deploy(cluster);
        }
        cause(shortage, cluster, random);
        web.bear(900, random.nextInt(400, 600));
      }
      assertThat(web.counts).as("it is above its target").isSorted();

      deploy(cluster);
      int before = web.running();
      for (int second = 0; second < 1_200 && !isDeployed(cluster); second += 5) {
        web.bear(10, 5);
        assertThat(web.running())
            .as("its healthy minimum")
            .isGreaterThanOrEqualTo(Math.min(before, web.counts.getLast()));
      }
      assertThat(isDeployed(cluster)).as("after %s: %s", shortages, web.events()).isTrue();
    }
  }

  private static void deploy(SimulatedCluster cluster) {
    cluster.call("UpdateService", Map.of("service", "web", "forceNewDeployment", true));
  }

  private static boolean isDeployed(SimulatedCluster cluster) {
    ManagedService web = ServiceRecords.find(cluster.catalog(), "default", "web").orElseThrow();
    return web.service().deployments().size() == 1 && !web.latest().isInProgress();
  }

  private static void cause(Shortage shortage, SimulatedCluster cluster, Random random) {
    switch (shortage) {
      case CEILING ->
          cluster
              .shares()
              .setQuota(
                  "default", Amounts.NONE, Amounts.UNLIMITED.withCpu(random.nextInt(400, 600)));
      case LOST_MACHINE -> cluster.instances().get(random.nextInt(3)).powerOff();
      case PREEMPTION -> {
        // Only the service of a team gives way below its healthy minimum.
        cluster
            .store()
            .update(draft ->
                draft.setTags(
                    ResourceName.ofService("default", "web"),
                    List.of(Confinement.CREATED_BY_TEAM)));
        cluster.shares().setPreemption(true);
        cluster.shares().setQuota("lender", Amounts.NONE.withCpu(200), Amounts.UNLIMITED);
        cluster.define("rival", 200, 10);
        cluster.call(
            "CreateService",
            """
            {"serviceName": "rival", "taskDefinition": "rival", "desiredCount": 1,
             "tags": [{"key": "ordinal:share", "value": "lender"}]}
            """);
      }
    }
  }
}
