package dev.ordinal.batch.model;

import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.KeyValuePair;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A job: equal tasks that run to completion. It records which of them were started. That is written
 * in the transaction that starts them, so each is started once, however many schedulers there are.
 *
 * @param parts its tasks, by number from 0
 * @param end null while the job waits or runs
 */
public record Job(
    String name, JobRequest wish, Moment submittedAt, List<JobTask> parts, @Nullable End end) {
  /** The place of jobs in the store. */
  public static final Shelf<Job> SHELF = new Shelf<>("jobs", Job.class);

  /** The name under which job schedulers publish their figures. */
  public static final String SCHEDULER = "jobs";

  /** How the group of a job's tasks begins. */
  public static final String GROUP = "job:";

  public Job {
    parts = List.copyOf(parts);
  }

  /** Creates a new job; throws {@link IllegalArgumentException} if the name is not valid. */
  public static Job submitted(String name, JobRequest wish, Moment now) {
    return new Job(
        JobRequest.checkedName(name),
        wish,
        now,
        Collections.nCopies(wish.count(), JobTask.NEW),
        null);
  }

  /** The group of its tasks. */
  public String group() {
    return GROUP + name;
  }

  public boolean isOver() {
    return end != null;
  }

  public int count(JobTask.State state) {
    return (int) parts.stream().filter(part -> part.is(state)).count();
  }

  /** The numbers of the tasks that must be started. */
  public List<Integer> waiting() {
    return IntStream.range(0, parts.size())
        .filter(number -> parts.get(number).is(JobTask.State.WAITING))
        .boxed()
        .toList();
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
    return "job/%s/%d/%d/%d"
        .formatted(name, submittedAt.millis(), number, parts.get(number).starts());
  }

  /**
   * The overrides of a task: the command, and variables with the job's name and the task's number.
   */
  public Task.Overrides overrides(int number, TaskDefinition definition) {
    ContainerDefinition first =
        definition.containerDefinitions().stream()
            .filter(ContainerDefinition::isEssential)
            .findFirst()
            .orElseThrow();
    return new Task.Overrides(
        List.of(
            new Task.Overrides.OfContainer(
                first.name(),
                wish.command().isEmpty() ? null : wish.command(),
                List.of(
                    new KeyValuePair("ORDINAL_JOB", name),
                    new KeyValuePair("ORDINAL_TASK", Integer.toString(number))))),
        null);
  }

  /** The numbers of the started tasks on an instance. */
  public List<Integer> startedOn(String instance) {
    return IntStream.range(0, parts.size())
        .filter(number -> parts.get(number).is(JobTask.State.STARTED))
        .filter(number -> instance.equals(parts.get(number).place()))
        .boxed()
        .toList();
  }

  /**
   * Returns the job with newly started tasks.
   *
   * @param tasks their IDs, by number
   * @param places the instance of each
   */
  public Job started(SortedMap<Integer, String> tasks, SortedMap<Integer, String> places) {
    List<JobTask> after = new ArrayList<>(parts);
    tasks.forEach((number, task) ->
        after.set(
            number, parts.get(number).started(task, Objects.requireNonNull(places.get(number)))));
    return with(after);
  }

  /**
   * Returns the job with some tasks preempted; they start again later. A gang is preempted as a
   * whole.
   */
  public Job yielding(SortedSet<Integer> numbers) {
    if (wish.gang()) {
      return anew();
    }
    List<JobTask> after = new ArrayList<>(parts);
    numbers.forEach(number -> after.set(number, parts.get(number).stopping()));
    return with(after);
  }

  public Job with(List<JobTask> other) {
    return new Job(name, wish, submittedAt, other, end);
  }

  /** Returns the job with all tasks to be restarted, once the running ones have stopped. */
  public Job anew() {
    int failures = parts.stream().mapToInt(JobTask::failures).max().orElseThrow();
    return each(part -> part.anew(failures));
  }

  /** Returns the job ended; its running tasks must stop. */
  public Job ended(End how) {
    return new Job(name, wish, submittedAt, each(JobTask::stopping).parts, how);
  }

  private Job each(UnaryOperator<JobTask> change) {
    return with(parts.stream().map(change).toList());
  }
}
