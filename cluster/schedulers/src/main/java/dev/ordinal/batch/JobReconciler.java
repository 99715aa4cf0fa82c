package dev.ordinal.batch;

import com.google.common.collect.Lists;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.plan.Candidate;
import dev.ordinal.batch.plan.JobReview;
import dev.ordinal.batch.plan.Turn;
import dev.ordinal.kit.Reconciler;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.RecordUpdate;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.launch.Engine;
import dev.ordinal.manager.launch.TaskTemplate;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Amount;
import dev.ordinal.scheduler.chain.Planner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reviews each job whose tasks have changed, and plans the queue of a cluster when its jobs, its
 * settings or its room have.
 */
public final class JobReconciler implements Reconciler {
  private static final Logger LOG = LoggerFactory.getLogger(BatchScheduler.class);

  /** How long finished jobs can be listed. */
  private static final Duration KEPT = Duration.ofDays(1);

  /** The name of the item that is a cluster's queue. Other items are jobs, and have no cluster. */
  private static final String QUEUE = "";

  /** The item that deletes old jobs. */
  private static final Name EXPIRY = new Name("", "");

  /** The least time between two searches for old jobs. */
  private static final Duration EXPIRY_PAUSE = Duration.ofMinutes(1);

  /** In one transaction. */
  private static final int FORGOTTEN_MAX = 100;

  private final ClusterStore store;
  private final Jobs jobs;
  private final Engine engine;
  private long nextExpiryMillis;

  /** Uses the store and the clock of {@code engine}. */
  public JobReconciler(Engine engine) {
    this.store = engine.store();
    this.jobs = new Jobs(store, engine.clock());
    this.engine = engine;
  }

  @Override
  public List<Name> all(Catalog seen) {
    List<Name> items = new ArrayList<>(List.of(EXPIRY));
    seen.all(Job.SHELF).stream()
        .filter(job -> !job.isOver())
        .forEach(job -> items.add(job(job.name())));
    seen.clusters().forEach(cluster -> items.add(queue(cluster.clusterName())));
    return items;
  }

  @Override
  public List<Name> affected(Catalog seen, Touched change) {
    List<Name> items = new ArrayList<>();
    for (Name group : change.groups()) {
      if (group.name().startsWith(Job.GROUP) && !group.name().contains("/")) {
        items.add(job(group.name().substring(Job.GROUP.length())));
      }
    }
    for (String name : change.on(Job.SHELF)) {
      items.add(job(name));
      seen.on(Job.SHELF, name).ifPresent(job -> items.add(queue(job.wish().cluster())));
    }
    if (!change.on(Job.SHELF).isEmpty()) {
      items.add(EXPIRY);
    }
    change.on(Queue.SHELF).forEach(cluster -> items.add(queue(cluster)));
    return items;
  }

  private static Name job(String name) {
    return new Name("", name);
  }

  private static Name queue(String cluster) {
    return new Name(cluster, QUEUE);
  }

  @Override
  public Revisit reconcile(Catalog seen, Name item, Shares shares) {
    Moment now = new Moment(engine.clock().millis());
    if (item.equals(EXPIRY)) {
      expire(seen, now);
      return Revisit.SOON;
    }
    return item.cluster().isEmpty()
        ? seen.on(Job.SHELF, item.name()).map(job -> review(seen, job, now)).orElse(Revisit.NEVER)
        : plan(seen, item.cluster(), now, shares);
  }

  /** Deletes the jobs that have been kept long enough, and notes when the next one is due. */
  private void expire(Catalog seen, Moment now) {
    if (now.millis() < nextExpiryMillis) {
      return;
    }
    List<Job> old = new ArrayList<>();
    long firstEnd = now.millis();
    for (Job job : seen.all(Job.SHELF)) {
      long end = job.end() == null ? now.millis() : job.end().at().millis();
      if (end < now.millis() - KEPT.toMillis()) {
        old.add(job);
      } else {
        firstEnd = Math.min(firstEnd, end);
      }
    }
    Lists.partition(old, FORGOTTEN_MAX).forEach(jobs::forget);
    nextExpiryMillis = Math.max(firstEnd + KEPT.toMillis(), now.millis() + EXPIRY_PAUSE.toMillis());
  }

  private Revisit review(Catalog seen, Job job, Moment now) {
    if (job.isOver()) {
      return Revisit.NEVER;
    }
    Job after =
        JobReview.of(
            job,
            Jobs.definition(seen, job),
            task -> seen.task(job.wish().cluster(), task).map(Versioned::value),
            now);
    if (!after.equals(job)) {
      jobs.replace(job, after);
    }
    return job.wish().deadlineSeconds() > 0 ? Revisit.SOON : Revisit.NEVER;
  }

  private Revisit plan(Catalog seen, String cluster, Moment now, Shares shares) {
    List<Job> open = Jobs.open(seen, cluster);
    SortedSet<String> groups = new TreeSet<>(seen.held(cluster).keySet());
    if (groups.isEmpty() && open.stream().allMatch(job -> job.count(JobTask.State.WAITING) == 0)) {
      return Revisit.NEVER;
    }
    Revisit next = Revisit.SOON;
    for (Turn turn : Jobs.turns(seen, cluster, open, now, shares::areTogether)) {
      Job job = turn.candidate().job();
      if (!turn.places().isEmpty()) {
        // A start gives back the room held for the job. If it is refused, the room stays held until
        // the next pass.
        if (shares.has(job.name()) && !(hasRoom(store.latest(), turn) && start(seen, turn))) {
          next = Revisit.NEXT;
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
    return next;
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
          return now.fleet(job.job().wish().cluster())
              .instance(place)
              .map(instance -> instance.withRoom(held.cpu(), held.memory()))
              .filter(instance -> Planner.obstacle(instance, job.need(), job.rules()) == null)
              .isPresent();
        });
  }

  /** Starts tasks. Returns false if another scheduler was faster, or the room is taken. */
  private boolean start(Catalog seen, Turn turn) {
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
          launches.add(engine.launch(tasks.with(job.overrides(number, definition)), id, instances));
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
    return started;
  }
}
