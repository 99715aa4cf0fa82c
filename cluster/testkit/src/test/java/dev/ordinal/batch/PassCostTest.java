package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.engine.Engine;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.DefaultSize;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.testkit.SimulatedCluster;
import java.time.Duration;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PassCostTest {
  private final Random random = new Random(1);

  /** Each plan draws an instance for the job that holds the reservation. */
  private int draws;

  private long draw() {
    draws++;
    return random.nextLong();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void submissionsBehindABlockedJobCauseNoPlansButAHigherPriorityDoes(boolean isOfTeam) {
    try (SimulatedCluster cluster = SimulatedCluster.builder().shippedSchedulers(false).start()) {
      cluster.reconcile(
          Job.SCHEDULER,
          own -> new JobReconciler(new Engine(own, cluster.realm(), cluster::now, this::draw)));
      cluster.addInstances(1, 1_000, 1_000);
      cluster.jobs().setPatience(Duration.ZERO);
      JobRequest plain =
          JobRequest.builder(cluster.name(), cluster.define("large", 600, 100))
              .settings(TaskSettings.NONE.withStrategy("random"))
              .build();
      Confinement team = new Confinement("ml", DefaultSize.USUAL, true);
      JobRequest large = isOfTeam ? plain.with(JobOptions.NONE.withConfinement(team)) : plain;
      JobRequest urgent =
          large.withTaskDefinition(cluster.define("small", 100, 100)).withPriority(1);
      submit(cluster, "early", large, 3);
      cluster.settle();
      draws = 0;

      submit(cluster, "late", large, 40);
      assertThat(draws).isBetween(1, 4);

      submit(cluster, "urgent", urgent, 1);
      cluster.advance(Duration.ofMillis(100));
      assertThat(cluster.jobs().tasks("urgent0")).hasSize(1);
    }
  }

  @Test
  void aWriterDoesNotParseItsOwnJob() {
    try (SimulatedCluster cluster = SimulatedCluster.builder().shippedSchedulers(false).start()) {
      Job job =
          Job.submitted("own", JobRequest.builder(cluster.name(), "any").build(), new Moment(0), 0);
      cluster.store().update(draft -> draft.putCached(Job.SHELF, job.name(), job));
      assertThat(JobRows.head(cluster.catalog(), job.name())).containsSame(job);

      Job changed = job.withPosition(1);
      cluster.store().update(draft -> draft.put(Job.SHELF, job.name(), changed));
      assertThat(JobRows.head(cluster.catalog(), job.name())).contains(changed);
    }
  }

  private static void submit(SimulatedCluster cluster, String prefix, JobRequest job, int count) {
    for (int number = 0; number < count; number++) {
      new Jobs(cluster.store(), cluster::now).submit(prefix + number, job);
      cluster.advance(Duration.ofMillis(30));
    }
  }
}
