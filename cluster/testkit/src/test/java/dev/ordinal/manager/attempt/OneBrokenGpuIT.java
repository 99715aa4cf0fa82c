package dev.ordinal.manager.attempt;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.manager.model.Quarantine;
import dev.ordinal.testkit.InstanceSpec;
import dev.ordinal.testkit.JobProgress.Status;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedInstance;
import dev.ordinal.testkit.TaskBehavior;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One of eight GPUs breaks for good under a long queue of jobs without retries. */
class OneBrokenGpuIT {
  private static final int BATCH = 50;

  /** An audit of so many jobs after each commit would take most of the time. */
  @AutoClose
  private final SimulatedCluster cluster = SimulatedCluster.builder().audit(false).start();

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aHundredJobsSucceedAndAtMostThreeAttemptsAreLost(boolean isSeenByDriver) {
    run(100, isSeenByDriver);
  }

  @Tag("cluster")
  @Tag("long")
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aThousandJobsSucceedAndAtMostThreeAttemptsAreLost(boolean isSeenByDriver) {
    run(1_000, isSeenByDriver);
  }

  private void run(int jobs, boolean isSeenByDriver) {
    cluster.call(
        "RegisterTaskDefinition",
        """
        {"family": "train", "containerDefinitions": [{"name": "c", "image": "any", "memory": 10,
          "resourceRequirements": [{"type": "GPU", "value": "1"}]}]}
        """);
    SimulatedInstance machine = cluster.addInstance(InstanceSpec.of(8_192, 1_000).withGpus(8));
    Set<String> attempts = new HashSet<>();
    cluster.taskBehavior(task -> {
      attempts.add(task.id());
      return TaskBehavior.exitsAfter(Duration.ofSeconds(5));
    });
    cluster.always(
        "only the broken GPU is in quarantine",
        seen ->
            assertThat(seen.instance(cluster.name(), machine.id()).orElseThrow().quarantines())
                .extracting(Quarantine::gpu)
                .isSubsetOf("3"));

    for (int first = 0; first < jobs; first += BATCH) {
      List<String> names = IntStream.range(first, first + BATCH).mapToObj(n -> "j" + n).toList();
      names.forEach(name -> cluster.jobs().submit(name, JobSpec.of("train", 1)));
      if (first == 0) {
        cluster.advanceUntil(() -> machine.runningTasks().size() == 8);
        if (isSeenByDriver) {
          machine.loseGpu("3");
        } else {
          machine.breakGpu("3", Duration.ofDays(365));
        }
      }
      cluster.advance(Duration.ofSeconds(50));
      assertThat(names)
          .allMatch(name -> cluster.jobs().progress(name).status() == Status.SUCCEEDED);
    }

    assertThat(attempts).hasSizeBetween(jobs + 1, jobs + 3);
  }
}
