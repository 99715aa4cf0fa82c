package dev.ordinal.batch;

import com.google.common.collect.Iterables;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.Candidate;
import dev.ordinal.batch.plan.DependencyReview;
import dev.ordinal.batch.plan.JobReview;
import dev.ordinal.batch.plan.QueuePlanner;
import dev.ordinal.batch.plan.Turn;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.Round;
import dev.ordinal.engine.planning.EmptyCluster;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.work.ItemTooLargeException;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.kit.Reconciler.Revisit;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.UnreadableRowException;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.history.Archiver;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.workload.JobWorkloads;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the queue of one cluster: reviews jobs, plans a pass, and has the engine commit both. */
final class QueueRunner {

  /** A pass starts about so many tasks. Then it is the turn of new jobs and of other clusters. */
  private static final int STARTS_MAX = 1_000;

  /** Each start causes several reviews, which must not fall behind. */
  private static final int REVIEWS_MAX = 5 * STARTS_MAX;

  /** Their tasks fit into the cache of the archive. */
  private static final int SLICES_A_READ = 32;

  private final Engine engine;
  private final ClusterStore store;
  private final String cluster;
  private final JobIndex index;
  private final Duty duty;
  private final JobPreemption preemption;
  private final PastUsage usage = new PastUsage();
  private long archivedAtMillis;

  /** Null after a change of the instances. */
  private @Nullable EmptyCluster empty;

  QueueRunner(Engine engine, String cluster) {
    this.engine = engine;
    this.store = engine.store();
    this.cluster = cluster;
    this.index = new JobIndex(cluster);
    this.duty = new Duty(cluster);
    this.preemption = new JobPreemption(engine.preemption(cluster));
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
    if (index.backlog().jobs().isEmpty() && !preemption.hasReservations()) {
      return Revisit.NEVER;
    } else if (!duty.isServing(shares)) {
      return Revisit.SOON;
    }
    Moment now = new Moment(engine.clock().millis());
    boolean hasReviewed = review(now);
    boolean hasDeleted = expire(now) || archive(now);
    boolean hasStarted = !index.agenda().hasLate(now) && plan(now);
    return hasReviewed || hasDeleted || hasStarted ? Revisit.NEXT : Revisit.SOON;
  }

  /** Returns whether a slice had to change. */
  private boolean review(Moment now) {
    Catalog live = store.latest();
    Catalog seen = Archive.including(live);
    Map<Slice.Id, WorkItem> changes = new LinkedHashMap<>();
    for (List<Slice.Id> some :
        Iterables.partition(index.agenda().due(now, REVIEWS_MAX), SLICES_A_READ)) {
      prefetchArchived(live, some);
      for (Slice.Id id : some) {
        Candidate job = known(id.job());
        Slice before = job.state().slice(id.index());
        Slice after = reviewed(seen, job, before, now);
        if (after.equals(before)) {
          index.agenda().reviewed(id);
        } else {
          changes.put(id, JobItems.changing(before, after, List.of()));
        }
      }
    }
    commit(changes);
    return !changes.isEmpty();
  }

  /** A scheduler that was away finds many ends in the archive, and reads them together. */
  private void prefetchArchived(Catalog live, List<Slice.Id> slices) {
    Stream<String> missing =
        slices.stream()
            .flatMap(id -> known(id.job()).state().slice(id.index()).parts().stream())
            .filter(JobTask::isPresent)
            .flatMap(part -> Stream.ofNullable(part.task()))
            .filter(task -> !live.hasTask(cluster, task));
    Archive.prefetch(live, cluster, missing);
  }

  /** A task whose row is unreadable may still run, so its slice waits until that row changes. */
  private Slice reviewed(Catalog seen, Candidate job, Slice before, Moment now) {
    try {
      return new JobReview(
              job.state(),
              job.shape().definition(),
              task -> seen.task(cluster, task).map(Versioned::value))
          .of(new DependencyReview(other -> JobRows.slice(seen, other)).of(before, now), now);
    } catch (UnreadableRowException logged) {
      return before;
    }
  }

  /** Returns whether there were old jobs to delete. */
  private boolean expire(Moment now) {
    Moment end = new Moment(now.millis() - JobWorkloads.KEPT.toMillis());
    return remove(
        index.agenda().endedBy(end, STARTS_MAX),
        (jobs, old) -> jobs.forget(old, Jobs.Progress.NONE));
  }

  /**
   * Returns whether there were jobs to archive. They gather for a while, to share a transaction.
   */
  private boolean archive(Moment now) {
    if (Math.abs(now.millis() - archivedAtMillis) < Archiver.PAUSE.toMillis()) {
      return false;
    }
    archivedAtMillis = now.millis();
    List<Job> old = index.agenda().toArchive(now, STARTS_MAX);
    boolean hasMoved =
        !old.isEmpty() && Archiver.isSupported(store.latest()) && remove(old, Jobs::archive);
    if (hasMoved && old.size() == STARTS_MAX) {
      archivedAtMillis = 0;
    }
    return hasMoved;
  }

  private boolean remove(List<Job> old, BiConsumer<Jobs, List<JobState>> removal) {
    removal.accept(
        new Jobs(store, engine.clock()),
        old.stream().map(job -> known(job.name()).state()).toList());
    refresh(old.stream().map(job -> new Slice.Id(job.name(), 0)).toList());
    return !old.isEmpty();
  }

  /** Returns whether there were tasks to start, or room was claimed. */
  private boolean plan(Moment now) {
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
    CatalogClusterView view = new CatalogClusterView(seen, cluster, empty, usage, now);
    QueuePlanner.Pass pass =
        new QueuePlanner(view.queue(), index.backlog(), view, engine.chance()).plan(STARTS_MAX);
    preemption.begin(pass, index.backlog(), view);
    return carryOut(pass.turns(), view);
  }

  /**
   * A claim comes after the starts of its own rank or a higher one, and before all others. But a
   * job with a time limit reserves before the jobs behind it start, because they can still
   * backfill.
   */
  private boolean carryOut(List<Turn> turns, CatalogClusterView view) {
    boolean hasActed = turns.stream().anyMatch(turn -> !turn.places().isEmpty());
    int started = 0;
    for (int position = 0; position < turns.size(); position++) {
      Turn turn = turns.get(position);
      Optional<PreemptionOptions> options = preemption.options(turn, view);
      if (options.isEmpty()) {
        continue;
      }
      Candidate claimant = turn.candidate();
      boolean goesFirst = claimant.hasTimeLimit() && options.get().waits();
      int from = started;
      while (started < (goesFirst ? position + 1 : turns.size())
          && !claimant.entitlement().outranks(turns.get(started).candidate().entitlement())) {
        started++;
      }
      start(turns.subList(from, started));
      boolean hasChanged =
          index
              .backlog()
              .job(claimant.name())
              .map(job -> preemption.reserve(turn, job, options.get()))
              .orElse(false);
      if (hasChanged && goesFirst && preemption.hasEstimate(claimant)) {
        return true; // The next pass plans the other jobs around the reservation.
      }
      hasActed |= hasChanged;
    }
    start(turns.subList(started, turns.size()));
    return hasActed;
  }

  /** Commits one item for each slice. */
  private void start(List<Turn> turns) {
    Map<Slice.Id, WorkItem> items = new LinkedHashMap<>();
    for (Turn turn : turns) {
      Candidate job = turn.candidate();
      Slice.Id.ofTasks(job.name(), turn.places().keySet())
          .forEach((id, numbers) -> {
            Map<Integer, String> places =
                turn.places().subMap(numbers.getFirst(), numbers.getLast() + 1);
            items.put(id, starting(job, id, places));
          });
    }
    commit(items);
  }

  /** The variables of an attempt can make its overrides too long. */
  private WorkItem starting(Candidate job, Slice.Id id, Map<Integer, String> places) {
    try {
      return JobItems.item(store.latest(), job, job.state().slice(id.index()), places);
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
    End end = new End(End.Result.FAILED, reason, new Moment(engine.clock().millis()));
    return JobItems.changing(before, before.ended(end), List.of());
  }

  private void refresh(Collection<Slice.Id> slices) {
    Catalog seen = store.latest();
    slices.forEach(slice -> index.refresh(seen, slice));
  }

  private Candidate known(String job) {
    return index.backlog().job(job).orElseThrow();
  }
}
