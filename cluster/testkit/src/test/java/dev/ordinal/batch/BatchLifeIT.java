package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.testing.SimulatedEcs;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.testkit.TaskBehavior;
import dev.ordinal.testkit.junit.OrdinalTest;
import java.time.Duration;
import java.util.Collections;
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
  private Jobs jobs;

  @BeforeEach
  void start(SimulatedCluster simulated) {
    cluster = simulated;
    ecs = new SimulatedEcs(cluster);
    cluster.define("grade", 512, 10);
    store = cluster.store();
    jobs = new Jobs(store, cluster::now);
  }

  private void startInstancesAndSchedulers() {
    cluster.addInstances(2, 1_024, 1_000);
    cluster.batchScheduler();
    cluster.batchScheduler();
  }

  private static JobRequest wish(int count, boolean gang, String share) {
    return new JobRequest("default", "grade", List.of(), count, gang, 0, share, 0, 0);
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
    Queue strict = new Queue(false, 60, false, Collections.emptySortedMap());
    assertThat(jobs.change("default", _ -> strict)).isEqualTo(strict);
    jobs.submit("many", wish(6, false, "x"));
    jobs.submit("few", wish(2, false, "y"));
    jobs.submit("gang", wish(PLACES, true, "x"));
    Forecast forecast = jobs.tryOut("later", wish(1, false, "x"));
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
    jobs.change("default", before -> new Queue(true, 60, true, before.weights()));
    startInstancesAndSchedulers();
    jobs.submit("wide", wish(PLACES, false, "x"));
    awaitStarted("wide", PLACES);
    JobRequest urgent =
        new JobRequest("default", "grade", List.of(), PLACES - 1, true, 1, "x", 0, 0);
    jobs.submit("urgent", urgent);
    awaitStarted("urgent", PLACES - 1);
    JobState wide = jobs.job("wide");
    assertThat(wide.count(JobTask.State.STARTED)).as("no more than has to").isEqualTo(1);
    assertThat(wide.job().parts()).allMatch(part -> part.starts() == 1 && part.failures() == 0);
    assertThat(tasks(store.current())).hasSize(PLACES + PLACES - 1);
  }

  /** Whoever does not look at the queue would take one place after the other from it. */
  @Test
  void roomIsHeldForAGangUntilAllOfItHasAPlace() {
    jobs.change("default", before -> new Queue(true, 0, false, before.weights()));
    startInstancesAndSchedulers();
    jobs.submit("wide", wish(PLACES - 1, false, "x"));
    awaitStarted("wide", PLACES - 1);
    jobs.submit("gang", wish(PLACES, true, "x"));
    cluster.advanceUntil(() -> !ReservationRows.in(store.current(), "default").all().isEmpty());
    assertThat(ecs.call("RunTask", "{'taskDefinition': 'grade'}").toString())
        .contains("RESOURCE:CPU");

    jobs.cancel("wide");
    awaitStarted("gang", PLACES);
    assertThat(ReservationRows.in(store.current(), "default").all()).isEmpty();
  }

  private void awaitStarted(String job, int count) {
    cluster.advanceUntil(() -> jobs.job(job).count(JobTask.State.STARTED) == count);
  }
}
