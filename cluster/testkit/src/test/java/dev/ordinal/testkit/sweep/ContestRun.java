package dev.ordinal.testkit.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.kit.Submission;
import dev.ordinal.manager.audit.RuleViolation;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.model.Task;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.random.RandomGenerator;

/** One seed of a {@link Contest} in the simulated cluster. */
public final class ContestRun implements LongFunction<String> {
  private static final String SCHEDULER = "wishes";

  /** A share may have to wait until the age of one of its reservations has doubled. */
  private static final Duration WAIT_MAX = Duration.ofMinutes(20);

  @Override
  public String apply(long seed) {
    return SeededRun.verdict(() -> run(seed));
  }

  static SeededRun.Summary run(long seed) {
    RandomGenerator random = new SplittableRandom(~seed);
    return SeededRun.simulate(
        seed,
        random,
        cluster -> {
          cluster.addInstances(Contest.INSTANCES, InstanceSpec.of(1_024, 1_000).withGpus(1));
          cluster.taskBehavior(task -> behavior(task, random));
          for (int copies = random.nextInt(4) == 0 ? 2 : 1; copies > 0; copies--) {
            cluster.batchScheduler();
            cluster.serviceScheduler();
            cluster.schedule(SCHEDULER, QueueWork.POLICY);
          }
          defineWithGpus(cluster, "fraction", "0.5");
          defineWithGpus(cluster, "device", "1");
          new Contest(new Simulated(cluster, random), random).run();
        });
  }

  private static void defineWithGpus(SimulatedCluster cluster, String family, String gpus) {
    cluster.call(
        "RegisterTaskDefinition",
        """
        {"family": "%s", "containerDefinitions": [
          {"name": "main", "image": "any", "cpu": 256, "memory": 100,
           "resourceRequirements": [{"type": "GPU", "value": "%s"}]}]}
        """
            .formatted(family, gpus));
  }

  private static TaskBehavior behavior(Task task, RandomGenerator random) {
    TaskBehavior life =
        task.taskDefinitionArn().contains(Contest.BRIEF)
            ? TaskBehavior.exitsAfter(
                SeededRun.upTo(30, random).plusMillis(random.nextInt(10_000, 20_000)))
            : TaskBehavior.endless();
    return life.startsIn(SeededRun.upTo(2, random)).stopsIn(SeededRun.upTo(8, random));
  }

  private record Simulated(SimulatedCluster cluster, RandomGenerator random)
      implements Contest.Stage {
    @Override
    public ClusterStore store() {
      return cluster.store();
    }

    @Override
    public void call(String operation, Map<String, ?> request) {
      cluster.call(operation, request);
    }

    @Override
    public void wish(String name, Submission submission) {
      cluster.submit(SCHEDULER, name, submission);
    }

    @Override
    public void underFaults(List<Runnable> steps) {
      cluster.startFaults();
      for (Runnable step : steps) {
        SeededRun.request(step);
        cluster.advance(SeededRun.upTo(5, random));
      }
      cluster.recover();
    }

    @Override
    public void eventually(
        RuleViolation.Kind rule, Function<LivenessAudit, List<RuleViolation>> check) {
      cluster.eventually(
          rule.name(), WAIT_MAX, seen -> assertThat(check.apply(Contest.audit(seen))).isEmpty());
    }

    @Override
    public void waitFor(BooleanSupplier condition) {
      cluster.advanceUntil(condition);
    }

    @Override
    public List<String> gpuFamilies() {
      return List.of("fraction", "device");
    }
  }
}
