package dev.ordinal.batch.model;

import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.workload.JobWorkloads;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/**
 * Up to {@value #TASKS_MAX} successive tasks of a job, which share a row. Every change of a job is
 * a change of one slice, so its cost does not grow with the job. The transaction that starts a task
 * also writes its slice. So each task starts once, however many schedulers there are.
 *
 * @param index from 0
 */
public record Slice(Job job, int index, List<JobTask> parts) {
  /**
   * The size of a slice, which easily starts in one transaction. It is part of the stored format.
   */
  public static final int TASKS_MAX = 100;

  /**
   * The slices of large jobs, as {@code JOB.INDEX}. A slice that has started nothing has no row.
   */
  public static final Shelf<Stored> SHELF = new Shelf<>(JobWorkloads.SLICES, Stored.class);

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
    return Math.min(TASKS_MAX, job.request().count() - index * TASKS_MAX);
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
    return map(JobTask::stopping);
  }

  /** The same, and its job is ending. An earlier end stays. */
  public Slice ending(End how) {
    End known = job.end();
    return with(job.with().end(known == null ? how : known.orEarlier(how)).ending(true).build())
        .stopped();
  }

  /**
   * Returns the slice of an ended job that runs again what has not succeeded. A gang runs whole.
   */
  public Slice reopened(Moment now) {
    return with(job.with().retriedAt(now).end(null).packed(null).cancellation(null).build())
        .map(part ->
            part.is(JobTask.State.SUCCEEDED) && !job.request().gang()
                ? part
                : Job.newPart(job.request()).withStarts(part.starts()));
  }

  public boolean hasQueued() {
    return parts.stream().anyMatch(JobTask::isQueued);
  }

  public Slice map(UnaryOperator<JobTask> change) {
    return with(parts.stream().map(change).toList());
  }

  /** Replaces the task with this number in the job. */
  public Slice with(int number, JobTask part) {
    List<JobTask> after = new ArrayList<>(parts);
    after.set(number % TASKS_MAX, part);
    return with(after);
  }

  public Slice with(List<JobTask> other) {
    return new Slice(job.isLarge() ? job : job.withParts(other), index, other);
  }

  public Slice with(Job other) {
    return new Slice(other, index, parts);
  }
}
