package dev.ordinal.batch;

import com.google.common.base.Suppliers;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.engine.Engine;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.queue.Dispatcher;
import dev.ordinal.engine.queue.EmptyCluster;
import dev.ordinal.engine.queue.plan.QueueHead;
import dev.ordinal.engine.queue.plan.Turn;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.kit.Reconciler.Revisit;
import dev.ordinal.kit.Shares;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.OutcomeRetention;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.StoreClock;
import dev.ordinal.manager.history.Archiver;
import dev.ordinal.manager.model.Moment;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the queue of one cluster: reviews jobs, plans a pass, and has the engine commit both. */
final class QueueRunner {

  /** A pass deletes or archives at most this many jobs. */
  private static final int REMOVALS_MAX = 1_000;

  /** A pass reviews at most this many slices. Each start causes several reviews. */
  private static final int REVIEWS_MAX = 5 * Dispatcher.STARTS_MAX;

  private static final long EXPIRY_PAUSE_NANOS = Duration.ofSeconds(1).toNanos();

  private final Engine engine;
  private final StoreClock clock;
  private final ClusterStore store;
  private final String cluster;
  private final JobIndex index;
  private final Duty duty;
  private final Dispatcher dispatcher;
  private final Successors successors;

  private long archivedAtMillis;
  private long expiredAtNanos;

  /** Whether a job has changed since the last pass. A pass for any other cause always plans. */
  private boolean hasChangedJobs;

  /** A job that holds a reservation repeats its request in each pass. */
  private @Nullable Request lastRequest;

  /** Null after a change of the instances. */
  private @Nullable EmptyCluster empty;

  private record Request(ResolvedJob job, PreemptionRequest room) {}

  QueueRunner(Engine engine, StoreClock clock, String cluster) {
    this.clock = clock;
    this.engine = engine;
    this.store = engine.store();
    this.cluster = cluster;
    this.expiredAtNanos = store.host().nanoTime() - EXPIRY_PAUSE_NANOS;
    this.index = new JobIndex(cluster);
    this.duty = new Duty(cluster);
    this.successors = new Successors(engine, clock, cluster);
    this.dispatcher = new Dispatcher(store, clock, engine.chance(), cluster, Job.SCHEDULER);
  }

  JobIndex index() {
    return index;
  }

  /**
   * Reads a changed slice. Own changes are known already, so a new start is a rival's. A custom
   * scheduler starts its jobs itself, so there a recorded end is.
   */
  void changed(Catalog seen, Slice.Id slice) {
    hasChangedJobs = true;
    int before = index.present(slice.job());
    index.refresh(seen, slice);
    int after = index.present(slice.job());
    boolean isCustom = index.job(slice.job()).map(each -> each.job().customScheduler()).isPresent();
    if (isCustom ? after < before : after > before) {
      duty.rivalActed();
    }
  }

  void instancesChanged() {
    empty = null;
  }

  /** Makes a pass. {@code changedAt} is the last order ID that has changed more than jobs. */
  Revisit run(Shares shares, long changedAt) {
    if (index.jobs().isEmpty()
        && Stream.of(Job.GROUP, JobUnit.OWNERS)
            .allMatch(
                prefix -> ReservationRows.in(store.latest(), cluster).owners(prefix).isEmpty())) {
      dispatcher.publish(QueueHead.EMPTY);
      return Revisit.NEVER;
    } else if (!duty.isServing(shares)) {
      dispatcher.publish(QueueHead.EMPTY);
      return Revisit.SOON;
    }
    Moment now = clock.now(index.agenda()::hasLate);
    boolean hasReviewed = review(now);
    hasReviewed |= takeOver(now);
    boolean hasDeleted = expire() || archive(now);
    boolean hasStarted = false;
    if (!index.agenda().hasLate(now)) {
      boolean standsStill =
          hasChangedJobs && empty != null && dispatcher.standsStill(index.backlog(), changedAt);
      hasChangedJobs = false;
      hasStarted = !standsStill && plan();
      hasStarted |= successors.advance(now);
    }
    return hasReviewed || hasDeleted || hasStarted ? Revisit.NEXT : Revisit.SOON;
  }

  /** Reviews the slices that are due, and returns whether one had to change. */
  private boolean review(Moment now) {
    Catalog seen = store.latest();
    SliceCommits changes = new SliceCommits(engine, clock, cluster);
    for (Slice.Id id : index.agenda().due(now, REVIEWS_MAX)) {
      ResolvedJob job = known(id.job());
      Slice before = job.state().slice(id.index());
      Slice after = JobRows.reviewed(seen, job.state(), job.task().definition(), before, now);
      if (after.equals(before)) {
        index.agenda().reviewed(id);
      } else {
        changes.change(before, after);
      }
    }
    return commit(changes);
  }

  /** Returns whether there were jobs of absent schedulers to take. */
  private boolean takeOver(Moment now) {
    SliceCommits changes = new SliceCommits(engine, clock, cluster);
    for (String job : index.takeover().due(store.latest(), now, REVIEWS_MAX)) {
      Slice first = known(job).state().slice(0);
      changes.change(first, first.with(first.job().withCustomScheduler(null)));
    }
    return commit(changes);
  }

  /**
   * Returns whether there were old jobs to delete. After a deletion they gather, to share a
   * transaction.
   */
  private boolean expire() {
    long nanos = store.host().nanoTime();
    if (nanos - expiredAtNanos < EXPIRY_PAUSE_NANOS) {
      return false;
    }
    List<Job> old = expired(clock.now(time -> !expired(time).isEmpty()));
    if (old.isEmpty()) {
      return false;
    } else if (old.size() < REMOVALS_MAX) {
      expiredAtNanos = nanos;
    }
    return remove(old, (jobs, states) -> jobs.forget(states, Jobs.Progress.NONE));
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
    boolean hasMoved = !old.isEmpty() && remove(old, Jobs::archive);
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

  /** Returns whether there were tasks to start, or capacity was reserved. */
  private boolean plan() {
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
        work -> waitingJob(work).map(this::request));
  }

  private PreemptionRequest request(ResolvedJob job) {
    if (lastRequest == null || !lastRequest.job.equals(job)) {
      lastRequest = new Request(job, JobItems.request(job));
    }
    return lastRequest.room;
  }

  private Optional<ResolvedJob> waitingJob(WaitingWork work) {
    return Job.nameIn(work.owner()).flatMap(index::job).filter(job -> job.waiting() > 0);
  }

  /** Commits one item for each slice. The waiting tasks with the lowest numbers start. */
  private void start(List<Turn> turns, boolean isFixed) {
    SliceCommits items = new SliceCommits(engine, clock, cluster);
    for (Turn turn : turns) {
      ResolvedJob job = waitingJob(turn.work()).orElseThrow();
      SortedMap<Integer, String> places = new TreeMap<>();
      job.state()
          .waiting(turn.places().size())
          .forEach(number -> places.put(number, turn.places().get(places.size())));
      Slice.Id.ofTasks(job.name(), places.keySet())
          .forEach((id, numbers) ->
              items.start(
                  job,
                  id,
                  places.subMap(numbers.getFirst(), numbers.getLast() + 1),
                  isFixed,
                  job.job().group()));
    }
    boolean _ = commit(items);
  }

  /**
   * Returns whether there was any change. The rows say afterwards what was committed, and the next
   * pass decides the rest anew.
   */
  private boolean commit(SliceCommits changes) {
    Set<Slice.Id> slices = changes.commit().keySet();
    refresh(slices);
    return !slices.isEmpty();
  }

  private void refresh(Collection<Slice.Id> slices) {
    Catalog seen = store.latest();
    slices.forEach(slice -> index.refresh(seen, slice));
  }

  private ResolvedJob known(String job) {
    return index.job(job).orElseThrow();
  }
}
