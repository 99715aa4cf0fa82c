package dev.ordinal.engine.quota;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.engine.repair.CounterAudit;
import dev.ordinal.engine.repair.CounterRepair;
import dev.ordinal.kit.Wish;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.TaskIndex;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.testkit.Amounts;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

class QuotaTest {
  @Test
  void aCeilingRefusesRunTaskUntilTasksEnd() {
    try (SharedCluster shared = SharedCluster.start(4_000)) {
      shared.limit("a", 500);
      JsonNode answer = shared.run("part", 3, "a");
      assertThat(answer.path("tasks").size()).isEqualTo(2);
      assertThat(answer.at("/failures/0/reason").asString()).isEqualTo("QUOTA");
      assertThat(answer.at("/failures/0/detail").asString()).contains("ceiling of 500 CPU units");
      assertThat(answer.toString()).doesNotContain("entitlement");
      shared.run("part", 3, "b");
      assertThat(shared.running()).hasSize(5);
      shared.stopAll();
      assertThat(shared.used("a")).isEqualTo(Resources.NONE);
      assertThat(shared.run("part", 2, "a").path("tasks").size()).isEqualTo(2);
    }
  }

  @Test
  void earlierTasksCountAndARemovedQuotaLeavesNoRows() {
    try (SharedCluster shared = SharedCluster.start(4_000)) {
      shared.run("part", 3, "a");
      shared.limit("a", 500);
      assertThat(shared.used("a")).isEqualTo(new Resources(750, 30, 0));
      assertThat(shared.run("part", 1, "a").path("tasks").size()).isZero();
      shared.cluster().shares().removeQuota("a");
      shared.run("part", 1, "a");
      shared.cluster().advance(Duration.ofMinutes(2));
      shared.limit("a", 500);
      assertThat(shared.used("a").cpu()).isEqualTo(1_000);
      shared.cluster().shares().removeQuota("a");
      shared.stopAll();
      shared.cluster().advance(Duration.ofMinutes(2));
      assertThat(shared.cluster().catalog().view().scan(Keys.USAGE.under())).isEmpty();
      assertThat(CounterRepair.count(shared.cluster().catalog(), SharedCluster.NAME)).isZero();
    }
  }

  @Test
  void theStoreRefusesLaunchesThatWerePlannedOnAnOldState() {
    try (SharedCluster shared = SharedCluster.start(4_000)) {
      shared.run("part", 1, "default");
      Task model = shared.running().getFirst();
      Catalog withoutQuota = shared.cluster().catalog();
      shared.limit("default", 500);
      Catalog withRoom = shared.cluster().catalog();
      assertThat(shared.launch(withoutQuota, SharedCluster.copy(model, "one"), 250)).isFalse();
      assertThat(shared.launch(withRoom, SharedCluster.copy(model, "two"), 250)).isTrue();
      assertThat(shared.launch(withRoom, SharedCluster.copy(model, "three"), 250)).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void rivalGangsStayBelowTheCeilingUnderFaults(long seed) {
    try (SharedCluster shared =
        SharedCluster.start(
            SimulatedCluster.builder().seed(seed).managers(2), InstanceSpec.of(8_000, 1_000))) {
      SimulatedCluster cluster = shared.cluster();
      cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(3)));
      shared.limit("a", 1_250);
      cluster.always(
          "ceiling",
          seen -> {
            assertThat(TaskIndex.live(seen, SharedCluster.NAME)).hasSizeLessThanOrEqualTo(5);
            assertThat(new CounterAudit(seen, SharedCluster.NAME).all()).isEmpty();
          });
      for (int size = 1; size <= 3; size++) {
        int tasks = size;
        cluster.schedule(
            "rival" + size,
            _ ->
                IntStream.range(0, 5)
                    .<Wish>mapToObj(number ->
                        SharedCluster.wish("w" + number).withShare("a").times(tasks).allOrNone())
                    .toList());
      }
      cluster.injectFaults(Duration.ofSeconds(40));
      cluster.advanceUntil(() -> cluster.tasks().size() == 30 && shared.used("a").cpu() == 0);
    }
  }

  @Test
  void aCeilingCountsPartsOfGpus() {
    try (SharedCluster shared =
        SharedCluster.start(
            SimulatedCluster.builder(), InstanceSpec.of(4_000, 1_000).withGpus(2))) {
      shared.cluster().shares().setQuota("mine", Amounts.NONE, Amounts.UNLIMITED.withGpuMilli(800));
      shared
          .cluster()
          .schedule(
              "mine", _ -> List.of(SharedCluster.wish("w").withGpus(GpuNeed.share(250)).times(5)));
      assertThat(shared.running()).hasSize(3);
      assertThat(shared.why("scheduler:mine")).contains("ceiling of 0.8 GPUs");
      assertThat(shared.audit()).isEmpty();
    }
  }

  @Test
  void aServiceWaitsAtTheCeilingUntilItIsRaised() {
    try (SharedCluster shared = SharedCluster.start(4_000)) {
      shared.limit("a", 500);
      shared.serve("part", 3, "a");
      assertThat(shared.running()).hasSize(2);
      assertThat(shared.why("web")).contains("Share a would exceed its ceiling");
      shared.limit("a", 750);
      assertThat(shared.running()).hasSize(3);
    }
  }

  @Test
  void aServiceAtTheCeilingReplacesAnUnhealthyTask() {
    try (SharedCluster shared = SharedCluster.start(4_000)) {
      shared.limit("a", 250);
      shared.define("checked", "'healthCheck': {'command': ['CMD', 'true']}");
      shared
          .cluster()
          .taskBehavior(_ -> TaskBehavior.endless().unhealthyAfter(Duration.ofMinutes(2)));
      shared.serve("checked", 1, "a");
      shared.cluster().advanceUntil(() -> shared.cluster().tasks().size() == 2);
    }
  }

  @Test
  void aJobWaitsAtTheCeilingUntilItIsRaised() {
    try (SharedCluster shared = SharedCluster.start(4_000)) {
      shared.limit("a", 500);
      shared.cluster().jobs().submit("work", JobSpec.of("part", 3).withShare("a"));
      assertThat(shared.running()).hasSize(2);
      assertThat(shared.why("work")).contains("Share a would exceed its ceiling");
      shared.limit("a", 750);
      assertThat(shared.running()).hasSize(3);
    }
  }
}
