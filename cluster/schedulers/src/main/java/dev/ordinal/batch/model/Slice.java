package dev.ordinal.batch.model;

import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Moment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Up to {@value #TASKS_MAX} successive tasks of a job, which share a row. Every change of a job is
 * a change of one slice, so its cost does not grow with the job. The transaction that starts a task
 * also writes its slice. So each task starts once, however many schedulers there are.
 *
 * @param index from 0
 */
public record Slice(Job job, int index, List<JobTask> parts) {
  /** So many tasks easily start in one transaction. It is part of the stored format. */
  public static final int TASKS_MAX = 100;

  /**
   * The slices of large jobs, as {@code JOB.INDEX}. A slice that has started nothing has no row.
   */
  public static final Shelf<Stored> SHELF = new Shelf<>("job-slices", Stored.class);

  /** The row of a slice. */
  public record Stored(List<JobTask> parts) {
    public Stored {
      parts = List.copyOf(parts);
    }
  }

  /** Names a slice. */
  public record Id(String job, int index) {
    /** The slice that has the task with this number. */
    public static Id ofTask(String job, int number) {
      return new Id(job, number / TASKS_MAX);
    }

    /** Groups the numbers of tasks by their slices, and keeps their order. */
    public static Map<Id, List<Integer>> ofTasks(String job, Collection<Integer> numbers) {
      Map<Id, List<Integer>> slices = new LinkedHashMap<>();
      numbers.forEach(number ->
          slices.computeIfAbsent(ofTask(job, number), _ -> new ArrayList<>()).add(number));
      return slices;
    }
  }

  public Slice {
    if (parts.size() != size(job, index)) {
      throw new IllegalArgumentException(
          "slice %d of job %s cannot have %d tasks".formatted(index, job.name(), parts.size()));
    }
    parts = Collections.unmodifiableList(parts);
  }

  /** A slice that has no row of its own. */
  public static Slice of(Job job, int index) {
    return new Slice(
        job,
        index,
        job.isLarge() ? job.impliedParts(index * TASKS_MAX, size(job, index)) : job.parts());
  }

  private static int size(Job job, int index) {
    return Math.min(TASKS_MAX, job.wish().count() - index * TASKS_MAX);
  }

  public Id id() {
    return new Id(job.name(), index);
  }

  /** The task with this number in the job. */
  public JobTask part(int number) {
    return parts.get(number - index * TASKS_MAX);
  }

  public int count(JobTask.State state) {
    int count = 0;
    for (JobTask part : parts) {
      count += part.is(state) ? 1 : 0;
    }
    return count;
  }

  public int failures() {
    return parts.stream().mapToInt(JobTask::failures).sum();
  }

  /** The numbers that these tasks have in the job. */
  public List<Integer> numbers(Predicate<JobTask> wanted) {
    List<Integer> numbers = new ArrayList<>();
    for (int i = 0; i < parts.size(); i++) {
      if (wanted.test(parts.get(i))) {
        numbers.add(index * TASKS_MAX + i);
      }
    }
    return numbers;
  }

  /** The numbers of the tasks that must be started now. */
  public List<Integer> waiting() {
    return numbers(JobTask::isReady);
  }

  /** The ends of the pauses of its tasks. */
  public List<Moment> pauses() {
    return parts.stream().map(JobTask::pausedUntil).filter(Objects::nonNull).toList();
  }

  /** The IDs of tasks that must stop. Some may have stopped already. */
  public List<String> stopping() {
    return parts.stream()
        .filter(part -> part.is(JobTask.State.STOPPING))
        .map(part -> Objects.requireNonNull(part.task()))
        .toList();
  }

  /** The text from which the ID of the next start of a task is derived. It is unique. */
  public String origin(int number) {
    return job.origin(number, part(number).starts());
  }

  /**
   * Returns the slice with newly started tasks.
   *
   * @param tasks their IDs, by number
   */
  public Slice started(Map<Integer, String> tasks) {
    List<JobTask> after = new ArrayList<>(parts);
    tasks.forEach((number, task) -> after.set(number % TASKS_MAX, part(number).started(task)));
    return with(after);
  }

  /** Returns the slice with its running tasks told to stop. */
  public Slice stopped() {
    return with(parts.stream().map(JobTask::stopping).toList());
  }

  /** The same, and its job has ended. The job's other slices must be stopped afterwards. */
  public Slice ended(End how) {
    return with(parts, how).stopped();
  }

  /**
   * Returns the slice of an ended job that runs again what has not succeeded. A gang runs whole.
   */
  public Slice reopened(Moment now) {
    JobTask.State next = job.waitsFor().isEmpty() ? JobTask.State.WAITING : JobTask.State.HELD;
    return new Slice(job.retried(now), index, parts)
        .with(
            parts.stream()
                .map(part ->
                    part.is(JobTask.State.SUCCEEDED) && !job.wish().gang()
                        ? part
                        : new JobTask(next, null, part.starts(), 0, 0, 0, null))
                .toList(),
            null);
  }

  /** Returns the slice in which one task of an array is given up. */
  public Slice failed(int number) {
    List<JobTask> after = new ArrayList<>(parts);
    after.set(number % TASKS_MAX, part(number).in(JobTask.State.FAILED));
    return with(after);
  }

  public Slice with(List<JobTask> other) {
    return with(other, job.end());
  }

  private Slice with(List<JobTask> other, @Nullable End end) {
    List<JobTask> inRow = job.isLarge() ? List.of() : other;
    return new Slice(
        new Job(
            job.name(),
            job.wish(),
            job.submittedAt(),
            job.position(),
            inRow,
            end,
            end == null ? null : job.runs(),
            job.waitsFor(),
            job.retriedAt()),
        index,
        other);
  }
}
