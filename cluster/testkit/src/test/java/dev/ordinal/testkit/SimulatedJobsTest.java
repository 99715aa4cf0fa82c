package dev.ordinal.testkit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.ordinal.testkit.JobProgress.Status;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The one instance takes four tasks. */
@OrdinalTest
class SimulatedJobsTest {
  private SimulatedCluster cluster;
  private SimulatedJobs jobs;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    jobs = cluster.jobs();
    cluster.define("work", 256, 10);
    cluster.addInstances(1, 1_024, 1_000);
  }

  @Test
  void progressCountsTasksAndRetriesUntilTheJobFails() {
    jobs.submit("wide", JobSpec.of("work", 6).withRetries(1));
    cluster.settle();
    assertThat(jobs.progress("wide")).isEqualTo(new JobProgress(Status.RUNNING, 2, 4, 0, 0));

    cluster.exit(cluster.running().getFirst().id(), 0);
    cluster.settle();
    cluster.exit(cluster.running().getFirst().id(), 1);
    cluster.settle();
    assertThat(jobs.progress("wide")).isEqualTo(new JobProgress(Status.RUNNING, 1, 4, 1, 1));

    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofSeconds(1), 1));
    cluster.running().forEach(task -> cluster.exit(task.id(), 1));
    cluster.advanceUntil(() -> jobs.progress("wide").status() == Status.FAILED);
  }

  @Test
  void aJobEndsByItsTasksItsDeadlineOrACancellation() {
    jobs.submit("done", JobSpec.of("work", 1));
    jobs.submit("late", JobSpec.of("work", 1).withDeadline(Duration.ofSeconds(30)));
    jobs.submit("cancelled", JobSpec.of("work", 2));
    cluster.settle();
    cluster.exit(jobs.tasks("done").getFirst().id(), 0);
    jobs.cancel("cancelled");
    cluster.advance(Duration.ofMinutes(1));

    assertThat(jobs.progress("done").status()).isEqualTo(Status.SUCCEEDED);
    assertThat(jobs.progress("late").status()).isEqualTo(Status.LATE);
    assertThat(jobs.progress("cancelled").status()).isEqualTo(Status.CANCELLED);
    assertThat(jobs.tasks("cancelled")).hasSize(2);
    assertThat(cluster.running()).isEmpty();
  }

  @Test
  void aSmallJobPassesAWaitingGangOnlyWithBackfill() {
    jobs.setBackfill(false);
    jobs.submit("first", JobSpec.of("work", 1));
    cluster.settle();
    jobs.submit("gang", JobSpec.gang("work", 4).withPriority(1));
    jobs.submit("small", JobSpec.of("work", 1));
    cluster.settle();
    assertThat(jobs.progress("small").status()).isEqualTo(Status.WAITING);

    jobs.setBackfill(true);
    cluster.settle();
    assertThat(jobs.progress("small").status()).isEqualTo(Status.RUNNING);
    assertThat(jobs.tasks("gang")).isEmpty();
  }

  @Test
  void sharesDivideTheClusterByWeight() {
    jobs.setWeight("heavy", 3);
    cluster.shares().pause("jobs");
    jobs.submit("light", JobSpec.of("work", 4).withShare("light"));
    jobs.submit("heavy", JobSpec.of("work", 4).withShare("heavy"));
    cluster.shares().resume("jobs");
    cluster.settle();
    assertThat(cluster.shares().usage("heavy")).isEqualTo(new Amounts(768, 30, 0));
    assertThat(cluster.shares().usage("light")).isEqualTo(new Amounts(256, 10, 0));
  }

  @Test
  void aVictimNamesItsPreemptor() {
    cluster.shares().setPreemption(true);
    jobs.submit("low", JobSpec.of("work", 4));
    cluster.settle();
    jobs.submit("high", JobSpec.of("work", 1).withShare("lab").withPrecedence(150));
    cluster.settle();
    assertThat(cluster.shares().preempted())
        .singleElement()
        .satisfies(victim -> {
          assertThat(jobs.tasks("low")).contains(victim.task());
          assertThat(victim).isEqualTo(new PreemptedTask(victim.task(), "job:high", "lab", 150));
        });
  }

  @Test
  void errorsNameTheWrongValue() {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> jobs.progress("typo"))
        .withMessageContaining("no job typo");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> JobSpec.of("work", 1).withDeadline(Duration.ofMillis(500)))
        .withMessageContaining("PT0.5S");
    assertThatIllegalArgumentException()
        .isThrownBy(() -> cluster.shares().setQuota("a/b", Amounts.NONE, Amounts.UNLIMITED))
        .withMessageContaining("a/b");
  }
}
