package dev.ordinal.batch.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.workload.JobWorkloads;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The row of a job: equal tasks that run to completion. {@link JobState} has all its tasks.
 *
 * @param position among the jobs that were submitted together, from 0
 * @param parts its tasks, by number from 0; empty if its {@linkplain Slice slices} have own rows
 * @param end null while the job waits or runs
 * @param runs stand for the slices of a large job in the archive; otherwise null
 * @param waitsFor the dependencies that have not succeeded yet. So the others may expire
 * @param retriedAt when a user last had it run again; null: never
 */
public record Job(
    String name,
    JobRequest wish,
    Moment submittedAt,
    int position,
    List<JobTask> parts,
    @Nullable End end,
    @Nullable List<Run> runs,
    @JsonInclude(JsonInclude.Include.NON_EMPTY) List<Dependency> waitsFor,
    @Nullable Moment retriedAt) {
  /** Stands for so many successive tasks that are equal. */
  public record Run(JobTask each, int count) {}

  /** The place of jobs in the store. */
  public static final Shelf<Job> SHELF = new Shelf<>(JobWorkloads.SHELF, Job.class);

  /** The name under which job schedulers publish their figures. */
  public static final String SCHEDULER = "jobs";

  /** How the group of a job's tasks begins. */
  public static final String GROUP = JobWorkloads.GROUP;

  /** How the reason begins if the scheduler has stopped a task. */
  public static final String STOPPED_BY_SCHEDULER = "Stopped by the batch scheduler";

  private static final long SECOND_MILLIS = 1_000;

  public Job {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(submittedAt, "submittedAt");
    waitsFor = waitsFor == null ? List.of() : List.copyOf(waitsFor);
    if (parts.size() != partsInRow(wish)) {
      throw new IllegalArgumentException(
          "a job of %d tasks cannot list %d".formatted(wish.count(), parts.size()));
    }
    // Most jobs of a long queue have started nothing, and need no memory for their tasks.
    parts =
        Collections.frequency(parts, JobTask.NEW) == parts.size()
            ? Collections.nCopies(parts.size(), JobTask.NEW)
            : List.copyOf(parts);
  }

  /** Creates a new job; throws {@link IllegalArgumentException} if the name is not valid. */
  public static Job submitted(String name, JobRequest wish, Moment now, int position) {
    List<JobTask> parts = Collections.nCopies(partsInRow(wish), newPart(wish));
    return new Job(
        JobRequest.checkedName(name),
        wish,
        now,
        position,
        parts,
        null,
        null,
        wish.optionsOrNone().dependencies(),
        null);
  }

  static JobTask newPart(JobRequest wish) {
    return wish.optionsOrNone().dependencies().isEmpty() ? JobTask.NEW : JobTask.HELD;
  }

  /** Returns the tasks of a large job as far as no slice is stored for them. */
  List<JobTask> impliedParts(int from, int count) {
    if (runs == null) {
      return Collections.nCopies(count, newPart(wish));
    }
    List<JobTask> implied = new ArrayList<>();
    int until = 0;
    for (Run run : runs) {
      until += run.count;
      while (implied.size() < count && from + implied.size() < until) {
        implied.add(run.each);
      }
    }
    return implied;
  }

  public Job with(JobRequest other) {
    return new Job(name, other, submittedAt, position, parts, end, runs, waitsFor, retriedAt);
  }

  public Job waitingFor(List<Dependency> open) {
    return new Job(name, wish, submittedAt, position, parts, end, runs, open, retriedAt);
  }

  Job retried(Moment now) {
    return new Job(name, wish, submittedAt, position, parts, end, runs, waitsFor, now);
  }

  /** Returns the text from which the ID of a start of a task is derived. Both count from 0. */
  public String origin(int number, int start) {
    return "job/" + name + "/" + submittedAt.millis() + "/" + number + "/" + start;
  }

  private static int partsInRow(JobRequest wish) {
    return wish.count() > Slice.TASKS_MAX ? 0 : wish.count();
  }

  /** The group of its tasks. */
  public String group() {
    return GROUP + name;
  }

  /** The name of the job that a group of tasks belongs to. */
  public static Optional<String> nameIn(String group) {
    return group.startsWith(GROUP)
        ? Optional.of(group.substring(GROUP.length()))
        : Optional.empty();
  }

  public boolean isOver() {
    return end != null;
  }

  /** Whether its slices have rows of their own. */
  public boolean isLarge() {
    return parts.isEmpty();
  }

  public int sliceCount() {
    return Math.ceilDiv(wish.count(), Slice.TASKS_MAX);
  }

  /** When it is late; {@link Long#MAX_VALUE}: never. */
  public long deadlineMillis() {
    return wish.deadlineSeconds() == 0
        ? Long.MAX_VALUE
        : submittedAt.millis() + wish.deadlineSeconds() * SECOND_MILLIS;
  }

  /**
   * The overrides of a task: command, settings, and variables with job's name and task's number.
   */
  public Task.Overrides overrides(int number, TaskDefinition definition) {
    return overrides(number, definition, Collections.emptySortedMap());
  }

  /** The same with more {@code variables}, unless the job sets them itself. */
  public Task.Overrides overrides(
      int number, TaskDefinition definition, Map<String, String> variables) {
    Optional<BatchDetails.Nodes> node =
        Optional.ofNullable(wish.optionsOrNone().batch()).flatMap(batch -> batch.ofRank(number));
    SortedMap<String, String> more = new TreeMap<>(variables);
    node.ifPresent(own -> more.putAll(own.environment()));
    return wish.settingsOrNone()
        .overrides(
            definition,
            node.map(BatchDetails.Nodes::command).orElse(wish.command()),
            name,
            number,
            more);
  }
}
