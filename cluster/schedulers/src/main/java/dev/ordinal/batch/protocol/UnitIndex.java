package dev.ordinal.batch.protocol;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Table;
import dev.ordinal.batch.JobResolver;
import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.batch.plan.ResolvedJob;
import dev.ordinal.batch.plan.UnitStatus;
import dev.ordinal.engine.preemption.plan.ClusterSnapshot;
import dev.ordinal.engine.preemption.plan.SuccessorPlanner;
import dev.ordinal.engine.queue.plan.Backlog;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Sandboxes;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.share.Resources;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Keeps the units of one scheduler in step with their rows, and writes their changes to its log.
 */
final class UnitIndex {
  /** Further slices stay hidden while they only wait, and appear when other units have ended. */
  static final int UNITS_MAX = 50_000;

  private final String cluster;
  private final String scheduler;
  private final StateLog log;
  private final JobResolver resolver = new JobResolver();
  private final AttributeCoverage attributes;
  private final Supplier<Moment> clock;
  private final PlanMemory memory = new PlanMemory();
  private final Backlog backlog = new Backlog();
  private final Map<String, UnitStatus> byId = new HashMap<>();

  /** Holds the units that are shown, by job and slice. */
  private final Table<String, Integer, List<UnitStatus>> bySlice = HashBasedTable.create();

  /** Holds the slice of each live task, by its ID. */
  private final Map<String, Slice.Id> byTask = new HashMap<>();

  /** Holds the live tasks of the units that were suspended or preempted, by ID. */
  private final Map<String, Task> stopping = new LinkedHashMap<>();

  /** Holds the names of the jobs with hidden slices, the oldest first. */
  private final SequencedSet<String> hidden = new LinkedHashSet<>();

  /** Holds the slices that must be read again, although their rows may be unchanged. */
  private final Set<Slice.Id> outdated = new LinkedHashSet<>();

  private final Set<String> leftInstances = new TreeSet<>();
  private final Multiset<String> unitsByShare = HashMultiset.create();
  private final SortedMap<String, Resources> usage = new TreeMap<>();

  UnitIndex(
      String cluster,
      String scheduler,
      StateLog log,
      AttributeCoverage attributes,
      Supplier<Moment> clock) {
    this.clock = clock;
    this.cluster = cluster;
    this.scheduler = scheduler;
    this.log = log;
    this.attributes = attributes;
  }

  Optional<UnitStatus> unit(String id) {
    return Optional.ofNullable(byId.get(id));
  }

  Collection<UnitStatus> all() {
    return Collections.unmodifiableCollection(byId.values());
  }

  PlanMemory memory() {
    return memory;
  }

  /** Notes that a unit has reserved or preempted. */
  void noteClaim(JobUnit unit) {
    memory.noteClaim(unit);
    outdated.add(unit.slice());
  }

  /** Lets the next update hide the units whose stop is overdue. */
  void checkStops(ClusterSnapshot snapshot) {
    stopping.values().stream()
        .filter(task -> SuccessorPlanner.isAnyOverdue(snapshot, List.of(task)))
        .forEach(task -> outdated.add(Objects.requireNonNull(byTask.get(task.id()))));
  }

  Backlog backlog() {
    return backlog;
  }

  List<Task> stopping() {
    return List.copyOf(stopping.values());
  }

  /** Returns what the units use, for each share that has any. */
  SortedMap<String, Resources> usage() {
    return Collections.unmodifiableSortedMap(usage);
  }

  boolean hasTask(String id) {
    return byTask.containsKey(id);
  }

  /**
   * Returns the instances of the units that have left since the last call. Their tasks may run on.
   */
  List<String> takeLeftInstances() {
    List<String> taken = List.copyOf(leftInstances);
    leftInstances.clear();
    return taken;
  }

  int hiddenJobs() {
    return hidden.size();
  }

  /** Reads what these transactions have changed, and the units of these owners of reservations. */
  void update(Catalog seen, List<Touched> changes, Stream<String> owners) {
    Set<String> whole = new LinkedHashSet<>();
    SetMultimap<String, Integer> slices = LinkedHashMultimap.create();
    Consumer<Slice.Id> add = slice -> slices.put(slice.job(), slice.index());
    outdated.forEach(add);
    outdated.clear();
    owners.forEach(owner -> JobUnit.sliceOf(owner).ifPresent(add));
    for (Touched change : changes) {
      whole.addAll(change.on(Job.SHELF));
      if (Sandboxes.areChangedBy(change)) {
        whole.addAll(bySlice.rowKeySet());
      }
      change.on(Slice.SHELF).forEach(row -> JobRows.sliceIn(row).ifPresent(add));
      change.tasks().forEach(task -> Optional.ofNullable(byTask.get(task.name())).ifPresent(add));
    }
    whole.forEach(job -> read(seen, job));
    slices.keySet().removeAll(whole);
    slices
        .asMap()
        .forEach((name, indexes) ->
            ownJob(seen, name).ifPresent(job -> indexes.forEach(index -> read(seen, job, index))));
    while (!hidden.isEmpty() && byId.size() < UNITS_MAX) {
      reveal(seen, hidden.getFirst());
    }
  }

  /** Reads all jobs, because any may have changed. */
  void readAll(Catalog seen) {
    Set<String> names = new LinkedHashSet<>(bySlice.rowKeySet());
    hidden.clear();
    JobRows.heads(seen, "", "")
        .filter(this::isOwn)
        .sorted(
            Comparator.comparingLong((Job job) -> job.submittedAt().millis())
                .thenComparingInt(Job::position))
        .forEach(job -> names.add(job.name()));
    names.forEach(name -> read(seen, name));
  }

  private boolean isOwn(Job job) {
    return job.isOpen() && scheduler.equals(job.customScheduler());
  }

  private Optional<ResolvedJob> ownJob(Catalog seen, String name) {
    return JobRows.head(seen, name)
        .filter(this::isOwn)
        .flatMap(_ -> resolver.find(seen, cluster, name));
  }

  private void read(Catalog seen, String name) {
    Optional<ResolvedJob> job = ownJob(seen, name);
    int slices = job.map(each -> each.job().sliceCount()).orElse(0);
    for (int index : List.copyOf(bySlice.row(name).keySet())) {
      if (index >= slices) {
        show(seen, new Slice.Id(name, index), List.of());
      }
    }
    job.ifPresentOrElse(
        found -> IntStream.range(0, slices).forEach(index -> read(seen, found, index)),
        () -> hidden.remove(name));
  }

  private void read(Catalog seen, ResolvedJob job, int index) {
    if (index >= job.job().sliceCount()) {
      return;
    }
    boolean hasRoom = hidden.isEmpty() && byId.size() < UNITS_MAX;
    if (hasRoom
        || bySlice.contains(job.name(), index)
        || job.state().slice(index).parts().stream().anyMatch(JobTask::isPresent)) {
      show(seen, job, index);
    } else {
      hidden.add(job.name());
    }
  }

  /** Shows the hidden slices of a job, as far as there is capacity. */
  private void reveal(Catalog seen, String name) {
    ResolvedJob job = ownJob(seen, name).orElse(null);
    for (int index = 0; job != null && index < job.job().sliceCount(); index++) {
      if (byId.size() >= UNITS_MAX) {
        return;
      } else if (!bySlice.contains(name, index)) {
        show(seen, job, index);
      }
    }
    hidden.remove(name);
  }

  private void show(Catalog seen, ResolvedJob job, int index) {
    show(
        seen,
        new Slice.Id(job.name(), index),
        JobUnit.in(job, index)
            .flatMap(unit -> JobRows.status(seen, unit, clock.get()).stream())
            .toList());
  }

  private void show(Catalog seen, Slice.Id slice, List<UnitStatus> units) {
    List<UnitStatus> before =
        Objects.requireNonNullElse(bySlice.remove(slice.job(), slice.index()), List.of());
    before.forEach(this::remove);
    for (UnitStatus status : units) {
      add(status);
      Set<Reservation> held = ReservationRows.in(seen, cluster).of(status.unit().owner());
      var message = StateMessages.job(status, seen.fleet(cluster), attributes);
      log.put(
          StateLog.Subject.job(status.unit().id()),
          memory.keepsClaim(status, !held.isEmpty())
              ? StateMessages.claimed(message, held)
              : message,
          seen.order());
    }
    if (!units.isEmpty()) {
      bySlice.put(slice.job(), slice.index(), units);
    }
    for (UnitStatus status : before) {
      if (!byId.containsKey(status.unit().id())) {
        log.put(StateLog.Subject.job(status.unit().id()), null, seen.order());
        memory.forget(status.unit().id());
        leftInstances.addAll(status.instances());
      }
    }
  }

  private void add(UnitStatus status) {
    JobUnit unit = status.unit();
    byId.put(unit.id(), status);
    count(status, 1);
    attributes.add(unit.resolved().need());
    status.live().forEach(task -> byTask.put(task.id(), unit.slice()));
    if (status.phase() == UnitStatus.Phase.WAITING) {
      backlog.put(unit.entry(unit.resolved().arrival(), List.of()));
    } else if (status.phase() != UnitStatus.Phase.RUNNING) {
      status.live().forEach(task -> stopping.put(task.id(), task));
    }
  }

  private void remove(UnitStatus status) {
    byId.remove(status.unit().id());
    count(status, -1);
    attributes.remove(status.unit().resolved().need());
    backlog.remove(status.unit().owner());
    for (Task task : status.live()) {
      byTask.remove(task.id());
      stopping.remove(task.id());
    }
  }

  private void count(UnitStatus status, int sign) {
    String share = status.unit().job().request().share();
    unitsByShare.setCount(share, unitsByShare.count(share) + sign);
    usage.merge(
        share,
        Resources.of(status.unit().resolved().need()).times(status.live().size()).times(sign),
        Resources::plus);
    if (!unitsByShare.contains(share)) {
      usage.remove(share);
    }
  }
}
