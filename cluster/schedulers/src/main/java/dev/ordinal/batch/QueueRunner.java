package dev.ordinal.batch;

import com.google.common.base.Suppliers;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.Round;
import dev.ordinal.engine.queue.Dispatcher;
import dev.ordinal.engine.queue.EmptyCluster;
import dev.ordinal.engine.queue.plan.QueueHead;
import dev.ordinal.engine.queue.plan.Turn;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.engine.work.ItemTooLargeException;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.kit.Reconciler.Revisit;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.OutcomeRetention;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.StoreClock;
import dev.ordinal.manager.history.Archiver;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Serves the queue of one cluster: reviews jobs, plans a pass, and has the engine commit both. */
final class QueueRunner {

  /** A pass deletes or archives at most so many jobs. */
  private static final int REMOVALS_MAX = 1_000;

  /** A pass reviews at most so many slices. Each start causes several reviews. */
  private static final int REVIEWS_MAX = 5 * Dispatcher.STARTS_MAX;

  private final Engine engine;
  private final StoreClock clock;
  private final ClusterStore store;
  private final String cluster;
  private final JobIndex index;
  private final Duty duty;
  private final Dispatcher dispatcher;

  private long archivedAtMillis;

  /** Null after a change of the instances. */
  private @Nullable EmptyCluster empty;

  QueueRunner(Engine engine, StoreClock clock, String cluster) {
    this.clock = clock;
    this.engine = engine;
    this.store = engine.store();
    this.cluster = cluster;
    this.index = new JobIndex(cluster);
    this.duty = new Duty(cluster);
    this.dispatcher = new Dispatcher(store, clock, engine.chance(), cluster, Job.SCHEDULER);
  }

  JobIndex index() {
    return index;
  }

  /** Reads a changed slice. Own changes are known already, so a new start is a rival's. */
  void changed(Catalog seen, Slice.Id slice) {
    int before = index.present(slice.job());
    index.refresh(seen, slice);
    if (index.present(slice.job()) > before) {
      duty.rivalActed();
    }
  }

  void instancesChanged() {
    empty = null;
  }

  Revisit run(Shares shares) {
    if (index.jobs().isEmpty()
        && ReservationRows.in(store.latest(), cluster).owners(Job.GROUP).isEmpty()) {
      dispatcher.publish(QueueHead.EMPTY);
      return Revisit.NEVER;
    } else if (!duty.isServing(shares)) {
      dispatcher.publish(QueueHead.EMPTY);
      return Revisit.SOON;
    }
    Moment now = clock.now(index.agenda()::hasLate);
    boolean hasReviewed = review(now);
    boolean hasDeleted = expire() || archive(now);
    boolean hasStarted = !index.agenda().hasLate(now) && plan();
    return hasReviewed || hasDeleted || hasStarted ? Revisit.NEXT : Revisit.SOON;
  }

  /** Reviews the slices that are due, and returns whether one had to change. */
  private boolean review(Moment now) {
    Catalog seen = store.latest();
    Map<Slice.Id, WorkItem> changes = new LinkedHashMap<>();
    for (Slice.Id id : index.agenda().due(now, REVIEWS_MAX)) {
      ResolvedJob job = known(id.job());
      Slice before = job.state().slice(id.index());
      Slice after = JobRows.reviewed(seen, job.state(), job.task().definition(), before, now);
      if (after.equals(before)) {
        index.agenda().reviewed(id);
      } else {
        changes.put(id, JobItems.changing(before, after, List.of()));
      }
    }
    commit(changes);
    return !changes.isEmpty();
  }

  /** Returns whether there were old jobs to delete. */
  private boolean expire() {
    Moment now = clock.now(time -> !expired(time).isEmpty());
    return remove(expired(now), (jobs, old) -> jobs.forget(old, Jobs.Progress.NONE));
  }

  private List<Job> expired(Moment now) {
    return index.agenda().endedBy(OutcomeRetention.of(store.latest()).cutoff(now), REMOVALS_MAX);
  }

  /**
   * Returns whether there were jobs to archive. They gather for a while, to share a transaction.
   */
  private boolean archive(Moment now) {
    if (Math.abs(now.millis() - archivedAtMillis) < Archiver.PAUSE.toMillis()) {
      return false;
    }
    archivedAtMillis = now.millis();
    List<Job> old = index.agenda().toArchive(now, REMOVALS_MAX);
    boolean hasMoved =
        !old.isEmpty() && Archiver.isSupported(store.latest()) && remove(old, Jobs::archive);
    if (hasMoved && old.size() == REMOVALS_MAX) {
      archivedAtMillis = 0;
    }
    return hasMoved;
  }

  private boolean remove(List<Job> old, BiConsumer<Jobs, List<JobState>> removal) {
    removal.accept(
        new Jobs(store, clock), old.stream().map(job -> known(job.name()).state()).toList());
    refresh(old.stream().map(job -> new Slice.Id(job.name(), 0)).toList());
    return !old.isEmpty();
  }

  /** Returns whether there were tasks to start, or room was reserved. */
  private boolean plan() {
    Catalog before = store.latest();
    // A scheduler of release 0.3.0 holds room in the counters.
    before.held(cluster).keySet().stream()
        .filter(group -> group.startsWith(Job.GROUP))
        .forEach(group -> store.giveBack(before, cluster, group));
    Catalog seen = store.latest();
    if (empty == null) {
      empty = new EmptyCluster(seen, cluster);
      index.backlog().reconsider(empty::instances);
    }
    return dispatcher.serve(
        Queue.of(seen, cluster).spec(),
        index.backlog(),
        Suppliers.ofInstance(empty),
        this::start,
        work -> waitingJob(work).map(JobItems::request));
  }

  private Optional<ResolvedJob> waitingJob(WaitingWork work) {
    return Job.nameIn(work.owner()).flatMap(index::job).filter(job -> job.waiting() > 0);
  }

  /** Commits one item for each slice. The waiting tasks with the lowest numbers start. */
  private void start(List<Turn> turns, boolean isFixed) {
    Map<Slice.Id, WorkItem> items = new LinkedHashMap<>();
    for (Turn turn : turns) {
      ResolvedJob job = waitingJob(turn.work()).orElseThrow();
      SortedMap<Integer, String> places = new TreeMap<>();
      job.state()
          .waiting(turn.places().size())
          .forEach(number -> places.put(number, turn.places().get(places.size())));
      Slice.Id.ofTasks(job.name(), places.keySet())
          .forEach((id, numbers) ->
              items.put(
                  id,
                  starting(
                      job, id, places.subMap(numbers.getFirst(), numbers.getLast() + 1), isFixed)));
    }
    commit(items);
  }

  /** The variables of an attempt can make its overrides too long. */
  private WorkItem starting(
      ResolvedJob job, Slice.Id id, Map<Integer, String> places, boolean isFixed) {
    try {
      return JobItems.item(store.latest(), job, job.state().slice(id.index()), places, isFixed);
    } catch (EcsException invalid) {
      if (invalid.isOfTheService()) {
        throw invalid;
      }
      return failing(id, String.valueOf(invalid.getMessage()));
    }
  }

  /** The rows say afterwards what was committed. The next pass decides the rest anew. */
  private void commit(Map<Slice.Id, WorkItem> items) {
    if (items.isEmpty()) {
      return;
    }
    Round round = engine.round(cluster);
    items.forEach((slice, item) -> {
      try {
        var _ = round.offer(item);
      } catch (ItemTooLargeException failure) {
        var _ = round.offer(failing(slice, String.valueOf(failure.getMessage())));
      }
    });
    var _ = round.finish();
    refresh(items.keySet());
  }

  private WorkItem failing(Slice.Id id, String reason) {
    Slice before = known(id.job()).state().slice(id.index());
    End end = new End(End.Result.FAILED, reason, new Moment(clock.millis()));
    return JobItems.changing(before, before.ending(end), List.of());
  }

  private void refresh(Collection<Slice.Id> slices) {
    Catalog seen = store.latest();
    slices.forEach(slice -> index.refresh(seen, slice));
  }

  private ResolvedJob known(String job) {
    return index.job(job).orElseThrow();
  }
}
