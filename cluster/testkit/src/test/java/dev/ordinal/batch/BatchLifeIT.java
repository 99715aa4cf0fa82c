package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.testing.SimulatedEcs;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.testkit.JobSpec;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.SimulatedJobs;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Jobs from their submission to their end, with two schedulers that both look after them. */
@OrdinalTest(shippedSchedulers = false)
class BatchLifeIT {

  /** Two instances take two tasks each. */
  private static final int PLACES = 4;

  private SimulatedCluster cluster;
  private SimulatedEcs ecs;
  private ClusterStore store;
  private SimulatedJobs jobs;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    ecs = new SimulatedEcs(cluster);
    cluster.define("grade", 512, 10);
    store = cluster.store();
    jobs = cluster.jobs();
  }

  private void startInstancesAndSchedulers() {
    cluster.addInstances(2, 1_024, 1_000);
    cluster.batchScheduler();
    cluster.batchScheduler();
  }

  private void awaitEnd() {
    cluster.advanceUntil(() -> store.current().all(Job.SHELF).stream().allMatch(Job::isOver));
  }

  private static List<Task> tasks(Catalog seen) {
    return seen.tasks("default")
        .map(Versioned::value)
        .sorted(Comparator.comparingLong(task -> task.createdAt().millis()))
        .toList();
  }

  @Test
  void everyTaskRunsOnceThoughTwoSchedulersStartThemAndOneOfThemEnds() {
    jobs.setBackfill(false);
    jobs.submit("many", JobSpec.of("grade", 6).withShare("x"));
    jobs.submit("few", JobSpec.of("grade", 2).withShare("y"));
    jobs.submit("gang", JobSpec.gang("grade", PLACES).withShare("x"));
    JobRequest later = JobRequest.builder("default", "grade").share("x").build();
    Forecast forecast = new Jobs(store, cluster::now).tryOut("later", later);
    assertThat(forecast.reason("later")).contains(new WaitReason.Behind("many"));
    assertThat(store.current().on(Job.SHELF, "later")).as("nothing was written").isEmpty();

    cluster.taskBehavior(_ -> TaskBehavior.exitsAfter(Duration.ofMillis(300)));
    startInstancesAndSchedulers();
    cluster.advanceUntil(() -> tasks(store.current()).size() > PLACES);
    cluster.schedulers().getLast().stop();
    awaitEnd();

    Catalog seen = store.current();
    assertThat(seen.all(Job.SHELF))
        .allSatisfy(job -> {
          assertThat(job.end()).extracting(End::result).isEqualTo(End.Result.SUCCEEDED);
          assertThat(job.parts()).allMatch(part -> part.starts() == 1);
        });
    List<Task> tasks = tasks(seen);
    assertThat(tasks).hasSize(6 + 2 + PLACES);
    assertThat(tasks.subList(0, PLACES))
        .as("both shares have half of the cluster")
        .extracting(Task::startedBy)
        .containsExactlyInAnyOrder("many", "many", "few", "few");
    assertThat(tasks.subList(6 + 2, tasks.size()))
        .as("the gang waits until all places are free")
        .allMatch(task -> "gang".equals(task.startedBy()));
  }

  @Test
  void tasksMakeWayForAMoreImportantJobAndWaitForTheirNextTurn() {
    jobs.setPreemption(true);
    startInstancesAndSchedulers();
    jobs.submit("wide", JobSpec.of("grade", PLACES).withShare("x"));
    awaitStarted("wide", PLACES);
    jobs.submit("urgent", JobSpec.gang("grade", PLACES - 1).withPriority(1).withShare("x"));
    awaitStarted("urgent", PLACES - 1);
    assertThat(jobs.progress("wide").started()).as("no more than has to").isEqualTo(1);
    assertThat(jobs.progress("wide").failures()).isZero();
    assertThat(jobs.tasks("wide")).as("none has started twice").hasSize(PLACES);
    assertThat(tasks(store.current())).hasSize(PLACES + PLACES - 1);
  }

  /** Whoever does not look at the queue would take one place after the other from it. */
  @Test
  void roomIsHeldForAGangUntilAllOfItHasAPlace() {
    jobs.setPatience(Duration.ZERO);
    startInstancesAndSchedulers();
    jobs.submit("wide", JobSpec.of("grade", PLACES - 1).withShare("x"));
    awaitStarted("wide", PLACES - 1);
    jobs.submit("gang", JobSpec.gang("grade", PLACES).withShare("x"));
    cluster.advanceUntil(() -> !ReservationRows.in(store.current(), "default").all().isEmpty());
    assertThat(ecs.call("RunTask", "{'taskDefinition': 'grade'}").toString())
        .contains("RESOURCE:CPU");

    jobs.cancel("wide");
    awaitStarted("gang", PLACES);
    assertThat(ReservationRows.in(store.current(), "default").all()).isEmpty();
  }

  private void awaitStarted(String job, int count) {
    cluster.advanceUntil(() -> jobs.progress(job).started() == count);
  }
}
