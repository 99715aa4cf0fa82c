package dev.ordinal.batch;

import com.google.common.collect.Comparators;
import dev.ordinal.batch.model.Cancellation;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.JobReview;
import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.batch.plan.UnitStatus;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Row;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.plan.SuccessorPlanner;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.UnreadableRowException;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads and writes the rows of jobs. A malformed row is logged, and its job is left out. */
public final class JobRows {

  private static final Pattern SLICE = Pattern.compile("([^./]+)\\.(\\d{1,4})");

  private static final KeyRange JOBS = Job.SHELF.range();
  private static final KeyRange SLICES = Slice.SHELF.range();

  private JobRows() {}

  /** The jobs of all clusters whose names begin with {@code prefix}, by name. */
  public static Stream<JobState> all(Catalog seen, String prefix) {
    return heads(seen, prefix).flatMap(job -> withSlices(seen, job).stream());
  }

  /** Returns only their own rows. */
  static Stream<Job> heads(Catalog seen, String prefix) {
    return heads(seen, prefix, "");
  }

  /** The same from the name {@code first} on. */
  public static Stream<Job> heads(Catalog seen, String prefix, String first) {
    String start = Job.SHELF.range().start().text();
    KeyRange all = KeyRange.prefix(start + prefix);
    Key from = Comparators.max(all.start(), Job.SHELF.key(first));
    return (all.contains(from)
            ? seen.view().scan(new KeyRange(from, all.end()))
            : Stream.<Row>empty())
        .flatMap(row -> head(seen, row.key().text().substring(start.length()), row).stream());
  }

  /** Reads these jobs in one request, so that a catalog without a mirror has them at hand. */
  static void prefetch(Catalog seen, Stream<String> names) {
    var _ = seen.view().getAll(names.map(Job.SHELF::key).toList());
  }

  /** Returns the ID of a start of a task. Both count from 0. */
  public static String taskId(Job job, int number, int start) {
    return TaskTemplate.id(job.origin(number, start), 0);
  }

  /** Counts the jobs of all clusters, and parses none. */
  static long count(Catalog seen) {
    return Job.SHELF.names(seen, "").count();
  }

  /** A job with all its slices. */
  public static Optional<JobState> find(Catalog seen, String name) {
    return head(seen, name).flatMap(job -> withSlices(seen, job));
  }

  public static Optional<JobState> withSlices(Catalog seen, Job job) {
    if (!job.isLarge() || job.packed() != null) {
      return Optional.of(JobState.of(job));
    }
    // The scan stands outside, because a store that fails is no malformed row.
    List<String> rows = Slice.SHELF.names(seen, job.name() + ".").toList();
    return Slice.SHELF.tolerating(
        seen, job.name() + ".*", () -> Optional.of(state(seen, job, rows)));
  }

  private static JobState state(Catalog seen, Job job, List<String> rows) {
    JobState state = JobState.of(job);
    for (String row : rows) {
      state = state.with(read(seen, job, sliceIn(row).orElseThrow().index()));
    }
    return state;
  }

  /** Only the job's own row. */
  public static Optional<Job> head(Catalog seen, String name) {
    return Job.SHELF
        .tolerating(seen, name, () -> Optional.of(Job.SHELF.key(name)))
        .flatMap(seen.view()::get)
        .flatMap(row -> head(seen, name, row))
        .map(job -> JobArchive.withDetails(seen, job));
  }

  private static Optional<Job> head(Catalog seen, String name, Row row) {
    return Job.SHELF.tolerating(
        seen,
        name,
        () -> {
          Optional<Job> job = seen.documents().tryRead(row, Job.class);
          if (job.isPresent() && !job.get().name().equals(name)) {
            throw new IllegalArgumentException("the job in it is named " + job.get().name());
          }
          return job;
        });
  }

  public static Optional<Slice> slice(Catalog seen, Slice.Id id) {
    return head(seen, id.job()).flatMap(job -> slice(seen, job, id.index()));
  }

  static Optional<Slice> slice(Catalog seen, Job job, int index) {
    return index >= job.sliceCount()
        ? Optional.empty()
        : Slice.SHELF.tolerating(
            seen, row(new Slice.Id(job.name(), index)), () -> Optional.of(read(seen, job, index)));
  }

  private static Slice read(Catalog seen, Job job, int index) {
    Optional<Slice.Stored> row =
        job.isLarge() && job.packed() == null
            ? Slice.SHELF.strictly(seen, row(new Slice.Id(job.name(), index)))
            : Optional.empty();
    return row.isPresent() ? new Slice(job, index, row.get().parts()) : Slice.of(job, index);
  }

  /** The slice that a row of {@link Slice#SHELF} with this name holds. */
  public static Optional<Slice.Id> sliceIn(String row) {
    Matcher parts = SLICE.matcher(row);
    return parts.matches()
        ? Optional.of(new Slice.Id(parts.group(1), Integer.parseInt(parts.group(2))))
        : Optional.empty();
  }

  /** Returns the slice that a key belongs to. The row of a job counts as its first. */
  public static Optional<Slice.Id> sliceAt(Key key) {
    return JOBS.contains(key)
        ? Optional.of(new Slice.Id(Keys.last(key), 0))
        : SLICES.contains(key) ? sliceIn(Keys.last(key)) : Optional.empty();
  }

  /** Returns the keys that hold a slice. */
  public static Stream<Key> keys(Slice.Id id) {
    return Stream.of(Job.SHELF.key(id.job()), Slice.SHELF.key(row(id)));
  }

  private static String row(Slice.Id id) {
    return id.job() + "." + id.index();
  }

  /** Whether the slice and its job's row are stored like this. */
  static boolean isUnchanged(Catalog now, Slice slice) {
    return slice(now, slice.id()).filter(slice::equals).isPresent();
  }

  /** Writes the rows that differ, and stops the tasks that must stop from now on. */
  static void put(Draft draft, Slice before, Slice after) {
    Job job = after.job();
    if (!job.equals(before.job())) {
      draft.putCached(Job.SHELF, job.name(), job);
    }
    if (!job.dependsOn().equals(before.job().dependsOn())) {
      Dependencies.pin(draft, job, _ -> false);
    }
    if (job.isLarge() && !after.parts().equals(before.parts())) {
      draft.put(Slice.SHELF, row(after.id()), new Slice.Stored(after.parts()));
    }
    prefetchTasks(draft, job.request().cluster(), after.stopping());
    String by =
        Optional.ofNullable(job.cancellation())
            .filter(Cancellation::terminates)
            .map(Cancellation::caller)
            .map(", cancelled by "::concat)
            .orElse("");
    for (String task : after.stopping()) {
      draft.stop(
          job.request().cluster(),
          task,
          "%s (job %s)%s".formatted(Job.STOPPED_BY_SCHEDULER, job.name(), by));
    }
  }

  /** Writes all rows of a job, whatever is stored. */
  static void putAll(Draft draft, List<Slice> slices) {
    Job job = slices.getFirst().job();
    draft.put(Job.SHELF, job.name(), job);
    if (job.isLarge()) {
      slices.forEach(
          slice -> draft.put(Slice.SHELF, row(slice.id()), new Slice.Stored(slice.parts())));
    }
  }

  private static void prefetchTasks(Draft draft, String cluster, List<String> ids) {
    if (ids.size() > 1) {
      var _ = draft.view().getAll(ids.stream().map(id -> Keys.TASKS.key(cluster, id)).toList());
      var _ =
          draft.view().getAll(draft.tasks(cluster, ids.stream()).map(Charges::placedKey).toList());
    }
  }

  static void delete(Draft draft, Job job) {
    draft.delete(Job.SHELF, job.name());
    if (job.isLarge()) {
      draft.writes().deleteRange(KeyRange.prefix(Slice.SHELF.key(job.name() + ".")));
    }
  }

  /**
   * Returns a slice as its dependencies and tasks make it. If a task is unreadable, it stays as it
   * is.
   */
  static Slice reviewed(
      Catalog live, JobState state, TaskDefinition definition, Slice before, Moment now) {
    Catalog all = Archive.including(live);
    String cluster = state.job().request().cluster();
    try {
      return new JobReview(state, definition, task -> all.task(cluster, task).map(Versioned::value))
          .of(Dependencies.reviewed(live, state, before, now), now);
    } catch (UnreadableRowException logged) {
      return before;
    }
  }

  /** Reads the tasks and reservations of a unit. One with an unreadable task has no status. */
  public static Optional<UnitStatus> status(Catalog seen, JobUnit unit, Moment now) {
    String cluster = unit.job().request().cluster();
    try {
      return UnitStatus.of(
              unit,
              id -> seen.task(cluster, id).map(Versioned::value),
              ReservationRows.in(seen, cluster))
          .filter(status -> !isStuck(seen, status, now));
    } catch (UnreadableRowException logged) {
      return Optional.empty();
    }
  }

  /** A unit cannot start before its old tasks have stopped, and an overdue one may never do so. */
  private static boolean isStuck(Catalog seen, UnitStatus status, Moment now) {
    return status.phase() != UnitStatus.Phase.RUNNING
        && !status.live().isEmpty()
        && SuccessorPlanner.isAnyOverdue(
            Preemption.snapshot(seen, status.unit().job().request().cluster(), now), status.live());
  }
}
