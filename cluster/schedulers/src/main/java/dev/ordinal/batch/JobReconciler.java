package dev.ordinal.batch;

import com.google.common.collect.Streams;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.model.Schedule;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.engine.Engine;
import dev.ordinal.kit.QueueOutlet;
import dev.ordinal.kit.ReconcileLoop;
import dev.ordinal.kit.Reconciler;
import dev.ordinal.kit.Shares;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.catalog.StoreClock;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Tells the queue of each cluster what has changed. Its items are these queues, the schedules of
 * each cluster, and each {@link TaskQueue} that has rows.
 */
public final class JobReconciler implements Reconciler {
  private static final String SCHEDULES = "schedules";

  /** The item that cleans up after deleted jobs and clusters. */
  private static final Name LEFTOVERS = new Name("", "leftovers");

  private final Engine engine;
  private final StoreClock clock;
  private final ScheduleRunner schedules;

  /** By cluster. */
  private final Map<String, QueueRunner> queues = new HashMap<>();

  /** The last order ID that has changed more than the rows of jobs. */
  private long othersChangedAt;

  /** Uses the store and the clock of {@code engine}, with a tolerance of five seconds. */
  public JobReconciler(Engine engine) {
    this(engine, StoreClock.TOLERANCE);
  }

  /** Follows the store's time if the engine's clock differs by more than {@code tolerance}. */
  public JobReconciler(Engine engine, Duration tolerance) {
    this.engine = engine;
    this.clock = new StoreClock(engine.store(), engine.clock(), tolerance);
    this.schedules = new ScheduleRunner(engine.store(), clock);
  }

  /** Returns all items. It reads all jobs, because changes may have been missed. */
  @Override
  public List<Name> all(Catalog seen) {
    Map<String, String> clusterOfJob = new HashMap<>();
    JobRows.all(seen, "")
        .forEach(state -> {
          String cluster = state.job().request().cluster();
          clusterOfJob.put(state.job().name(), cluster);
          queue(cluster).index().verify(seen, state);
        });
    queues.forEach((cluster, queue) -> {
      queue.instancesChanged();
      queue.index().jobs().stream()
          .map(ResolvedJob::name)
          .filter(job -> !cluster.equals(clusterOfJob.get(job)))
          .toList()
          .forEach(queue.index()::remove);
    });
    return Streams.concat(
            Stream.of(LEFTOVERS),
            seen.clusters().stream().map(cluster -> item(cluster.clusterName())),
            withSchedules(seen),
            QueueOutlet.all(seen).map(JobReconciler::rowsItem))
        .toList();
  }

  @Override
  public List<Name> affected(Catalog seen, Touched change) {
    List<Slice.Id> ofRows = new ArrayList<>();
    change.others().forEach(key -> JobRows.sliceAt(key).ifPresent(ofRows::add));
    boolean hasOtherRows = ofRows.size() < change.others().size();
    // A job's own row comes before those of its slices.
    List<Slice.Id> slices =
        ofRows.stream()
            .distinct()
            .sorted(Comparator.comparing(slice -> slice.index() > 0))
            .toList();
    if (hasOtherRows
        || !change.tasks().isEmpty()
        || !change.freed().isEmpty()
        || !change.services().isEmpty()) {
      othersChangedAt = change.order();
    }
    Set<String> clusters = new HashSet<>(hasOtherRows ? change.on(Queue.SHELF) : List.of());
    for (Slice.Id slice : slices) {
      for (String cluster : clustersOf(seen, slice.job())) {
        queue(cluster).changed(seen, slice);
        clusters.add(cluster);
      }
    }
    if (hasOtherRows && Sandboxes.areChangedBy(change)) {
      queues.values().forEach(queue -> queue.index().resolveAll(seen));
      clusters.addAll(queues.keySet());
    }
    for (Name task : change.tasks()) {
      QueueRunner queue = queues.get(task.cluster());
      if (queue != null && queue.index().agenda().taskChanged(task.name())) {
        clusters.add(task.cluster());
      }
    }
    for (Name instance : change.instances()) {
      Optional.ofNullable(queues.get(instance.cluster())).ifPresent(QueueRunner::instancesChanged);
    }
    return Stream.concat(
            clusters.stream().map(JobReconciler::item),
            hasOtherRows ? sourcesOfJobs(seen, change) : Stream.empty())
        .toList();
  }

  private static Stream<Name> sourcesOfJobs(Catalog seen, Touched change) {
    return Stream.concat(
        change.on(Schedule.SHELF).isEmpty() ? Stream.empty() : withSchedules(seen),
        QueueOutlet.changedIn(change).map(JobReconciler::rowsItem));
  }

  /** The cluster that has this job, and the one that had a job of this name. */
  private Set<String> clustersOf(Catalog seen, String job) {
    Set<String> clusters = new HashSet<>();
    JobRows.head(seen, job).ifPresent(found -> clusters.add(found.request().cluster()));
    queues.forEach(
        (cluster, queue) -> queue.index().job(job).ifPresent(_ -> clusters.add(cluster)));
    return clusters;
  }

  @Override
  public Revisit reconcile(Catalog seen, Name item, Shares shares) {
    if (item.equals(LEFTOVERS)) {
      return removeLeftovers(seen);
    } else if (item.name().equals(SCHEDULES)) {
      return runSchedules(seen, item.cluster());
    } else if (item.name().contains("/")) {
      String[] names = item.name().split("/", 2);
      return new RowAdapter(seen, new TaskQueue(names[0], names[1]))
          .convert(engine.store(), clock, shares);
    }
    Revisit next = queue(item.cluster()).run(shares, othersChangedAt);
    if (next == Revisit.NEVER) {
      queues.remove(item.cluster());
    }
    return next;
  }

  private Revisit removeLeftovers(Catalog seen) {
    if (Dependencies.PINS.names(seen, "").findAny().isPresent()) {
      Dependencies.sweep(engine.store());
    }
    Stream.concat(queues.keySet().stream(), withSchedules(seen).map(Name::cluster))
        .distinct()
        .sorted()
        .forEach(new Jobs(engine.store(), clock)::endWorkOfDeleted);
    return Revisit.NEVER;
  }

  private static Stream<Name> withSchedules(Catalog seen) {
    return seen.all(Schedule.SHELF).stream()
        .map(each -> new Name(each.job().cluster(), SCHEDULES))
        .distinct();
  }

  private Revisit runSchedules(Catalog seen, String cluster) {
    List<Schedule> all = Schedules.of(seen, cluster);

    all.forEach(each ->
        ReconcileLoop.attempt("schedule", each.name(), () -> schedules.advance(seen, each)));
    return all.isEmpty() ? Revisit.NEVER : Revisit.SOON;
  }

  private QueueRunner queue(String cluster) {
    return queues.computeIfAbsent(cluster, _ -> new QueueRunner(engine, clock, cluster));
  }

  /** It has no cluster, so that free capacity does not make it due. */
  private static Name rowsItem(TaskQueue rows) {
    return new Name("", rows.cluster() + "/" + rows.scheduler());
  }

  private static Name item(String cluster) {
    return new Name(cluster, "queue");
  }
}
