package dev.ordinal.batch;

import static org.assertj.core.api.Assertions.assertThat;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.engine.Engine;
import dev.ordinal.kit.Reconciler;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.model.DefaultSize;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.testkit.SimulatedCluster;
import dev.ordinal.workload.JobConfinement;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.node.ObjectNode;

class ConfinementRepairTest {
  private static final Confinement OF_TEAM = new Confinement("ml", DefaultSize.USUAL, true);

  private final SimulatedCluster cluster =
      SimulatedCluster.builder().shippedSchedulers(false).start();
  private final Jobs jobs = new Jobs(cluster.store(), cluster::now);
  private final JobRequest plain =
      JobRequest.builder(cluster.name(), cluster.define("work", 100, 100)).share("ml").build();
  private final JobRequest confined = plain.with(JobOptions.NONE.withConfinement(OF_TEAM));

  @AfterEach
  void stop() {
    cluster.close();
  }

  /** Starts jobs as their rows describe them, and repairs nothing. */
  private record OldScheduler(Reconciler current) implements Reconciler {
    @Override
    public List<Name> all(Catalog seen) {
      return current.all(seen);
    }

    @Override
    public List<Name> affected(Catalog seen, Touched change) {
      return current.affected(seen, change);
    }

    @Override
    public Revisit reconcile(Catalog seen, Name item, Shares shares) {
      return item.cluster().isEmpty() ? Revisit.NEVER : current.reconcile(seen, item, shares);
    }
  }

  private Reconciler scheduler(ClusterStore own) {
    return new JobReconciler(new Engine(own, cluster.realm(), cluster::now, new Random(1)));
  }

  private void startScheduler() {
    cluster.reconcile(Job.SCHEDULER, this::scheduler);
    cluster.settle();
  }

  /** Release 0.3.0 drops the options and the variables of a job. */
  private void strip(Job job) {
    cluster.store().update(draft -> draft.put(Job.SHELF, job.name(), job.withRequest(plain)));
  }

  /** Release 0.6.0 writes no copy. */
  private void putWithoutCopy(Shelf<?> shelf, String name, Record row, String request) {
    ObjectNode json = Times.MILLIS.mapper().valueToTree(row);
    json.withObject(request).remove("settings");
    cluster
        .store()
        .update(draft -> draft.put(new Shelf<>(shelf.name(), ObjectNode.class), name, json));
  }

  private String stored(Shelf<?> shelf, String name) {
    return cluster.catalog().view().get(shelf.key(name)).orElseThrow().value().text();
  }

  @Test
  void aStrippedJobGetsItsLimitsBack() {
    strip(jobs.submit("early", confined));
    startScheduler();
    strip(jobs.submit("late", confined));
    cluster.settle();

    assertThat(jobs.job("early").job().request()).isEqualTo(confined);
    assertThat(jobs.job("late").job().request()).isEqualTo(confined);
  }

  @Test
  void aRowInAFolderHoldsUpNoRepair() {
    JobConfinement foreign = new JobConfinement(jobs.now(), OF_TEAM);
    cluster.store().update(draft -> draft.put(JobConfinement.SHELF.in("a"), "b", foreign));
    strip(jobs.submit("stripped", confined));
    startScheduler();

    assertThat(jobs.job("stripped").job().request()).isEqualTo(confined);
  }

  @Test
  void aTaskOfAStrippedJobDoesNotStart() {
    cluster.addInstances(1, 1_000, 1_000);
    strip(jobs.submit("stripped", confined));
    jobs.submit("other", plain);
    cluster.reconcile(Job.SCHEDULER, own -> new OldScheduler(scheduler(own)));
    cluster.advance(Duration.ofSeconds(10));

    assertThat(cluster.running()).singleElement().matches(task -> task.group().equals("job:other"));
    assertThat(cluster.jobs().tasks("stripped"))
        .isNotEmpty()
        .allSatisfy(task -> {
          assertThat(task.progress().startedAt()).isNull();
          assertThat(task.toString()).contains("without the limits of its team");
        });
  }

  @Test
  void theRowsOfTheLastReleaseGetTheirCopies() {
    startScheduler();
    Moment now = jobs.now();
    Schedule.Timing yearly =
        new Schedule.Timing("0 0 1 7 *", "UTC", Schedule.Missed.ALL, Schedule.Overlap.SKIP);
    putWithoutCopy(Schedule.SHELF, "a", Schedule.created("a", yearly, confined, now), "/job");
    cluster.advance(Duration.ofSeconds(1));
    assertThat(stored(Schedule.SHELF, "a")).contains(Confinement.VARIABLE);

    putWithoutCopy(Job.SHELF, "a", Job.submitted("a", confined, now, 0), "/wish");
    cluster.advance(Duration.ofSeconds(1));
    assertThat(stored(Job.SHELF, "a")).contains(Confinement.VARIABLE);
    assertThat(JobConfinement.of(cluster.catalog(), "a", now)).contains(OF_TEAM);
  }

  @Test
  void theLimitsEndWithTheirJob() {
    Job replaced = jobs.submit("replaced", confined);
    jobs.submit("deleted", confined);
    strip(replaced.withSubmittedAt(new Moment(replaced.submittedAt().millis() + 1)));
    cluster.store().update(draft -> draft.delete(Job.SHELF, "deleted"));
    startScheduler();

    assertThat(jobs.job("replaced").job().request()).isEqualTo(plain);
    assertThat(cluster.catalog().all(JobConfinement.SHELF)).isEmpty();
  }
}
