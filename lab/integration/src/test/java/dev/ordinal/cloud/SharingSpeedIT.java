package dev.ordinal.cloud;

import static dev.ordinal.cloud.RealStage.CLUSTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.math.Quantiles;
import com.google.common.math.Stats;
import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.demo.stored.ClusterSetup;
import dev.ordinal.demo.stored.EcsRecords;
import dev.ordinal.demo.workload.BuiltInWorkload;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.Round;
import dev.ordinal.engine.work.NewTask;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.kit.SharingControl;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterCounter;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Precedence;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Rules;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures how soon a successor follows its victims, and what a quota costs a launch. */
@Tag("benchmarks")
@Tag("long")
class SharingSpeedIT {
  private static final int INSTANCES = Integer.getInteger("ordinal.instances", 10);
  private static final int PREEMPTIONS = INSTANCES / 2;
  private static final int PAIRS = Integer.getInteger("ordinal.rounds", 2);
  private static final int WARM_UP = INSTANCES / 10;
  private static final int LAUNCHES = 400;

  @TempDir private Path folder;

  @Test
  void successors() throws Exception {
    try (RealStage stage = new RealStage(folder)) {
      stage.start(INSTANCES);
      ClusterStore store = stage.store();
      define(stage, "quarter", 256);
      define(stage, "whole", 1_024);
      new SharingControl(store, CLUSTER).setPreemption(true);
      Job low =
          new Jobs(store, InstantSource.system())
              .submit("low", JobRequest.builder(CLUSTER, "quarter").count(5 * INSTANCES).build());
      await().until(() -> store.latest().count(CLUSTER, ClusterCounter.RUNNING) == 4L * INSTANCES);
      // When this JVM first saw each number of tasks.
      Map<Integer, Long> victimsLeft = new ConcurrentHashMap<>();
      Map<Integer, Long> successors = new ConcurrentHashMap<>();
      store.listen(() -> {
        Catalog seen = store.latest();
        victimsLeft.putIfAbsent(seen.liveTaskCount(CLUSTER, low.group()), System.nanoTime());
        successors.putIfAbsent(seen.liveTaskCount(CLUSTER, "service:web"), System.nanoTime());
      });
      stage.call(
          "CreateService",
          Map.of("serviceName", "web", "taskDefinition", "whole", "desiredCount", 0));
      List<Double> millis = new ArrayList<>();
      for (int count : IntStream.rangeClosed(1, WARM_UP + PREEMPTIONS).toArray()) {
        stage.call("UpdateService", Map.of("service", "web", "desiredCount", count));
        await().until(() -> successors.containsKey(count));
        millis.add(
            (Objects.requireNonNull(successors.get(count))
                    - Objects.requireNonNull(victimsLeft.get(4 * (INSTANCES - count))))
                / 1e6);
      }
      assertThat(store.current().liveTaskCount(CLUSTER, low.group()))
          .isEqualTo(4 * (INSTANCES - millis.size()));
      System.out.printf(
          "ms from the last victim's end to the successor, by percentile: %s%n",
          Quantiles.percentiles()
              .indexes(50, 99, 100)
              .compute(millis.subList(WARM_UP, millis.size())));
    }
  }

  private static void define(RealStage stage, String family, int cpu) {
    Map<String, ?> container = Map.of("name", family, "image", "any", "cpu", cpu, "memory", 4);
    stage.call(
        "RegisterTaskDefinition",
        Map.of("family", family, "containerDefinitions", List.of(container)));
  }

  /** The two shares take turns, and alternate in going first. */
  @Test
  void quotas() throws Exception {
    try (RealStage stage = new RealStage(folder)) {
      ClusterStore store = stage.store();
      Catalog _ = store.currentAtStart();
      ClusterSetup.register(store, new EcsRecords(BuiltInWorkload.load()));
      define(stage, "tiny", 10);
      new SharingControl(store, CLUSTER)
          .setQuota("with", new Quota(Resources.NONE, new Resources(100_000_000, 100_000_000, 0)));
      Engine engine = new Engine(store, RealStage.REALM);
      List<Double> logRatios = new ArrayList<>();
      for (int pair = 0; pair < WARM_UP + PAIRS; pair++) {
        boolean isFirst = pair % 2 == 0;
        double first = launch(engine, isFirst ? "with" : "none");
        double second = launch(engine, isFirst ? "none" : "with");
        logRatios.add(Math.log(isFirst ? first / second : second / first));
      }
      assertThat(Sharing.usage(store.current(), CLUSTER, "with").cpu())
          .isEqualTo(10L * LAUNCHES * logRatios.size());
      Stats warm = Stats.of(logRatios.subList(WARM_UP, logRatios.size()));
      System.out.printf(
          "a quota adds %.1f %% to the time of launches; standard error %.1f%n",
          100 * Math.expm1(warm.mean()), 100 * warm.sampleStandardDeviation() / Math.sqrt(PAIRS));
    }
  }

  /** Returns the nanoseconds. */
  private static double launch(Engine engine, String share) {
    TaskDefinition definition = engine.store().current().usableDefinition("tiny");
    TaskTemplate template =
        TaskTemplate.of(
                CLUSTER, definition, new Rules("family:tiny", List.of(), false, List.of()), "test")
            .with(new Entitlement(Precedence.TASK, 0, share, "test"));
    long start = System.nanoTime();
    Round round = engine.round(CLUSTER);
    for (int i = 0; i < LAUNCHES; i++) {
      var _ = round.offer(WorkItem.of(new NewTask(template, UUID.randomUUID().toString())));
    }
    var _ = round.finish();
    return (double) (System.nanoTime() - start);
  }
}
