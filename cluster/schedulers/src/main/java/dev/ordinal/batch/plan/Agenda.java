package dev.ordinal.batch.plan;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterators;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Streams;
import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.model.Moment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Knows which slices of a cluster's jobs need a review, and which jobs can be archived or deleted.
 */
public final class Agenda {
  /** This many ended jobs stay in memory, if they have at most this many tasks. */
  private static final int RECENT_JOBS = 1_000;

  private static final int RECENT_TASKS = 10_000;

  /** Whoever waits for a job mostly finds its end in the mirror. */
  private static final Duration AGE_MIN = Duration.ofSeconds(10);

  private static final Comparator<Job> BY_TIME =
      Comparator.comparingLong(Agenda::dueMillis).thenComparing(Job::name);

  /** By the IDs of their present tasks. */
  private final Map<String, Slice.Id> slices = new HashMap<>();

  private final Set<Slice.Id> due = new LinkedHashSet<>();
  private final NavigableSet<Job> deadlines = new TreeSet<>(BY_TIME);
  private final NavigableSet<Job> ended = new TreeSet<>(BY_TIME);

  /** Holds the first end of a pause in each slice. */
  private final NavigableSet<Pause> pauses =
      new TreeSet<>(
          Comparator.comparingLong(Pause::untilMillis)
              .thenComparing(each -> each.slice.job())
              .thenComparingInt(each -> each.slice.index()));

  private long endedTasks;

  /** Holds the slices with queued tasks, by what they depend on. */
  private final SetMultimap<Dependency, Slice.Id> dependants = LinkedHashMultimap.create();

  private record Pause(long untilMillis, Slice.Id slice) {
    static Optional<Pause> of(Slice slice) {
      return slice.pauses().stream()
          .map(Moment::millis)
          .min(Comparator.naturalOrder())
          .filter(_ -> slice.job().isOpen())
          .map(millis -> new Pause(millis, slice.id()));
    }
  }

  private static long dueMillis(Job job) {
    End end = job.end();
    return end == null ? job.deadlineMillis() : end.at().millis();
  }

  public void add(JobState state) {
    Job job = state.job();
    if (job.isOver()) {
      endedTasks += ended.add(job) ? job.request().count() : 0;
    } else if (job.ending()) {
      due.add(new Slice.Id(job.name(), 0));
    } else if (job.request().deadlineSeconds() > 0) {
      deadlines.add(job);
    }
    state.begun().forEach(this::add);
  }

  /** Its tasks may have changed before it was known, so it is due. */
  public void add(Slice slice) {
    if (!slice.job().isOver() || slice.count(JobTask.State.STARTED) > 0) {
      tasks(slice).forEach(task -> slices.put(task, slice.id()));
      Pause.of(slice).ifPresent(pauses::add);
      due.add(slice.id());
      if (slice.hasQueued()) {
        dependencies(slice).forEach(dependency -> dependants.put(dependency, slice.id()));
      }
    }
  }

  public void remove(JobState state) {
    endedTasks -= ended.remove(state.job()) ? state.job().request().count() : 0;
    deadlines.remove(state.job());
    due.remove(new Slice.Id(state.job().name(), 0));
    state.begun().forEach(this::remove);
  }

  public void remove(Slice slice) {
    tasks(slice).forEach(slices::remove);
    Pause.of(slice).ifPresent(pauses::remove);
    due.remove(slice.id());
    dependencies(slice).forEach(dependency -> dependants.remove(dependency, slice.id()));
  }

  private static List<Dependency> dependencies(Slice slice) {
    return slice.job().request().optionsOrNone().dependencies();
  }

  private static Stream<String> tasks(Slice slice) {
    return slice.parts().stream()
        .filter(JobTask::isPresent)
        .map(part -> Objects.requireNonNull(part.task()));
  }

  /** Makes the slices due that wait for tasks of this one. */
  public void sliceChanged(Slice slice) {
    Job job = slice.job();
    if (job.request().optionsOrNone().sequential() && slice.index() + 1 < job.sliceCount()) {
      due.add(new Slice.Id(job.name(), slice.index() + 1));
    }
    if (!dependants.isEmpty()) {
      dependants.get(new Dependency(job.name(), true)).stream()
          .filter(each -> each.index() == slice.index())
          .forEach(due::add);
    }
  }

  /**
   * Makes the slices due that wait for a job. {@code isWhole}: it has begun, has ended, or is gone.
   */
  public void jobChanged(String job, boolean isWhole) {
    if (!dependants.isEmpty()) {
      due.addAll(dependants.get(new Dependency(job, true)));
      if (isWhole) {
        due.addAll(dependants.get(new Dependency(job, false)));
      }
    }
  }

  /** Makes the slice of a task due. Returns false if no job has this task. */
  public boolean taskChanged(String task) {
    Slice.Id slice = slices.get(task);
    if (slice != null) {
      due.add(slice);
    }
    return slice != null;
  }

  /** At most {@code most} slices to review. They stay due until they are {@link #reviewed}. */
  public List<Slice.Id> due(Moment now, int most) {
    if (deadlines.isEmpty() && pauses.isEmpty()) {
      return ImmutableList.copyOf(Iterators.limit(due.iterator(), most));
    }
    Stream<Slice.Id> late =
        until(deadlines, now, most).stream().map(job -> new Slice.Id(job.name(), 0));
    Stream<Slice.Id> resumed =
        pauses.stream().takeWhile(each -> each.untilMillis <= now.millis()).map(Pause::slice);
    return Streams.concat(late, resumed, due.stream()).distinct().limit(most).toList();
  }

  public void reviewed(Slice.Id slice) {
    due.remove(slice);
  }

  /** Whether a job has missed its deadline, and has not been ended yet. */
  public boolean hasLate(Moment now) {
    return !deadlines.isEmpty() && dueMillis(deadlines.getFirst()) <= now.millis();
  }

  /** Returns at most {@code most} jobs that had ended by this time. */
  public List<Job> endedBy(Moment time, int most) {
    return until(ended, time, most);
  }

  /** Returns at most {@code most} ended jobs that should leave memory, the oldest first. */
  public List<Job> toArchive(Moment now, int most) {
    List<Job> old = new ArrayList<>();
    long tasks = endedTasks;
    for (Job job : ended) {
      boolean areFew = ended.size() - old.size() <= RECENT_JOBS && tasks <= RECENT_TASKS;
      if (areFew || old.size() == most || now.millis() - dueMillis(job) < AGE_MIN.toMillis()) {
        break;
      }
      old.add(job);
      tasks -= job.request().count();
    }
    return old;
  }

  private static List<Job> until(NavigableSet<Job> jobs, Moment now, int most) {
    return jobs.stream().takeWhile(job -> dueMillis(job) <= now.millis()).limit(most).toList();
  }
}
