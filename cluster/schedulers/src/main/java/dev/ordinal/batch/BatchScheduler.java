package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.plan.Candidate;
import dev.ordinal.batch.plan.JobReview;
import dev.ordinal.batch.plan.Turn;
import dev.ordinal.kit.ReconcileLoop;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.RecordUpdate;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.launch.TaskLauncher;
import dev.ordinal.manager.launch.TaskTemplate;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Amount;
import dev.ordinal.scheduler.chain.Planner;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs jobs to completion. Any number of schedulers can run at the same time: the start of tasks
 * and the job's record of it are one transaction, which only one scheduler can commit.
 */
public final class BatchScheduler implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BatchScheduler.class);

  /** How long finished jobs can be listed. */
  private static final Duration KEPT = Duration.ofDays(1);

  private final ClusterStore store;
  private final InstantSource clock = InstantSource.system();
  private final Jobs jobs;
  private final TaskLauncher launcher;
  private final ReconcileLoop loop;

  private BatchScheduler(ClusterStore store, Realm realm) {
    this.store = store;
    this.jobs = new Jobs(store, clock);
    this.launcher = new TaskLauncher(store, realm);
    this.loop = new ReconcileLoop(store, "jobs", null, this::reconcile);
  }

  /**
   * Begins.
   *
   * @param addresses replicas of the store, host:port
   * @throws RuntimeException if the store does not answer
   */
  public static BatchScheduler start(List<String> addresses, Realm realm) {
    return new BatchScheduler(ClusterStore.connectScheduler(addresses, "batch-scheduler"), realm);
  }

  private void reconcile(Catalog seen, Shares shares) {
    Moment now = new Moment(clock.millis());
    for (Job job : seen.all(Job.SHELF)) {
      if (job.end() == null) {
        ReconcileLoop.attempt("job", job.name(), () -> review(seen, job, now));
      } else if (job.end().at().millis() < now.millis() - KEPT.toMillis()) {
        ReconcileLoop.attempt("job", job.name(), () -> jobs.forget(job));
      }
    }
    Catalog reviewed = store.latest();
    reviewed.all(Job.SHELF).stream()
        .filter(job -> (!job.waiting().isEmpty() && !job.isOver()) || isHeldFor(reviewed, job))
        .map(job -> job.wish().cluster())
        .distinct()
        .forEach(cluster ->
            ReconcileLoop.attempt("cluster", cluster, () -> start(reviewed, cluster, now, shares)));
  }

  private static boolean isHeldFor(Catalog seen, Job job) {
    return !Jobs.rooms(seen, job.wish().cluster(), job.group()).isEmpty();
  }

  private void review(Catalog seen, Job job, Moment now) {
    Job after =
        JobReview.of(
            job,
            Jobs.definition(seen, job),
            task -> seen.task(job.wish().cluster(), task).map(Versioned::value),
            now);
    if (!after.equals(job)) {
      jobs.replace(job, after);
    }
  }

  private void start(Catalog seen, String cluster, Moment now, Shares shares) {
    List<Job> open = Jobs.open(seen, cluster);
    SortedSet<String> groups = new TreeSet<>(seen.held(cluster).keySet());
    for (Turn turn : Jobs.turns(seen, cluster, open, now, shares::areTogether)) {
      Job job = turn.candidate().job();
      if (!turn.places().isEmpty()) {
        // A start gives back the room held for the job. If it is refused, the room stays held until
        // the next pass.
        if (shares.has(job.name()) && hasRoom(store.latest(), turn)) {
          start(seen, turn);
        }
        groups.remove(job.group());
      } else if (turn.way() != null && !turn.way().stops().isEmpty()) {
        jobs.makeWay(job, open, turn.way().stops());
      }
      if (!turn.held().isEmpty()) {
        groups.remove(job.group());
        if (!turn.held().equals(turn.candidate().held())) {
          jobs.hold(seen, job, turn.held());
        }
      }
    }
    groups.forEach(group -> store.giveBack(seen, cluster, group));
  }

  /**
   * Whether each instance still has room. Earlier turns of this pass have taken their time, in
   * which others may have started tasks; then the next pass plans again.
   */
  private static boolean hasRoom(Catalog now, Turn turn) {
    Candidate job = turn.candidate();
    return turn.places().values().stream()
        .allMatch(place -> {
          Amount held = job.held().getOrDefault(place, Amount.NONE);
          return now.instanceState(job.job().wish().cluster(), place)
              .map(state -> state.forPlacement().withRoom(held.cpu(), held.memory()))
              .filter(instance -> Planner.obstacle(instance, job.need(), job.rules()) == null)
              .isPresent();
        });
  }

  /**
   * Starts tasks. If another scheduler was faster, or the room is taken, the next pass plans again.
   */
  private void start(Catalog seen, Turn turn) {
    Job job = turn.candidate().job();
    TaskDefinition definition = turn.candidate().definition();
    TaskTemplate tasks =
        TaskTemplate.of(job.wish().cluster(), definition, turn.candidate().rules(), job.name());
    SortedMap<Integer, String> ids = new TreeMap<>();
    List<Launch> launches = new ArrayList<>();
    turn.places()
        .forEach((number, instance) -> {
          String id = TaskTemplate.id(job.origin(number), 0);
          ids.put(number, id);
          List<String> instances = new ArrayList<>(List.of(instance));
          instances.addAll(turn.others().getOrDefault(number, List.of()));
          launches.add(
              launcher.launch(tasks.with(job.overrides(number, definition)), id, instances));
        });
    boolean started =
        store.launch(
            seen,
            launches,
            new RecordUpdate<>(Job.SHELF, job.name(), job.started(ids, turn.places())));
    LOG.atDebug()
        .addKeyValue("job", job.name())
        .addKeyValue("tasks", ids.size())
        .addKeyValue("started", started)
        .log("a turn");
  }

  /** Stops after the current pass. Tasks keep running. */
  @Override
  public void close() {
    loop.close();
    store.close();
  }
}
