package dev.ordinal.batch.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.workload.JobWorkloads;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.annotation.JsonDeserialize;

/**
 * The row of one run of a job: equal tasks that run to completion. {@link JobState} has all its
 * tasks. A run is open, then ending while its tasks stop, and then over.
 *
 * @param submittedAt tells this run from others of its name
 * @param position among the jobs that were submitted together, from 0
 * @param parts its tasks, by number from 0; empty if its {@linkplain Slice slices} have own rows
 * @param end null while the run is open
 * @param ending whether its end is provisional, because tasks may still run
 * @param packed the tasks of a large job in the archive; otherwise null
 * @param dependsOn the jobs that the names of its dependencies meant at its submission
 * @param waitsFor the dependencies that had not succeeded at its last review
 * @param retriedAt when a user last retried it; null: never
 * @param firstSubmittedAt the submission of the first run that it repeats; null: it is no rerun
 * @param schedule the name of the schedule that has submitted it, if any
 * @param cancellation null unless somebody has asked for its end
 * @param trimmed whether its request is {@linkplain JobRequest#withoutDetails without details}
 * @param customScheduler the name of the scheduler that places it; null: the shipped one does
 */
@RecordBuilder
public record Job(
    String name,
    @JsonProperty("wish") @JsonDeserialize(converter = StoredRequest.Reading.class)
        JobRequest request,
    Moment submittedAt,
    int position,
    List<JobTask> parts,
    @Nullable End end,
    @JsonInclude(Include.NON_DEFAULT) boolean ending,
    @JsonProperty("runs") @Nullable List<EqualTasks> packed,
    @JsonInclude(Include.NON_EMPTY) List<Id> dependsOn,
    @JsonInclude(Include.NON_EMPTY) List<Dependency> waitsFor,
    @Nullable Moment retriedAt,
    @Nullable Moment firstSubmittedAt,
    @Nullable String schedule,
    @Nullable Cancellation cancellation,
    @JsonInclude(Include.NON_DEFAULT) boolean trimmed,
    @Nullable String customScheduler)
    implements JobBuilder.With {
  /** A number of successive tasks that are equal. */
  public record EqualTasks(JobTask each, int count) {}

  /** The identity of a job. A rerun keeps it, and any other job of that name has another. */
  public record Id(String name, Moment firstSubmittedAt) {}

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
    dependsOn = dependsOn == null ? List.of() : List.copyOf(dependsOn);
    waitsFor = waitsFor == null ? List.of() : List.copyOf(waitsFor);
    if (parts.size() != partsInRow(request)) {
      throw new IllegalArgumentException(
          "a job of %d tasks cannot list %d".formatted(request.count(), parts.size()));
    }
    // Most jobs of a long queue have started nothing, and need no memory for their tasks.
    parts =
        Collections.frequency(parts, JobTask.NEW) == parts.size()
            ? Collections.nCopies(parts.size(), JobTask.NEW)
            : List.copyOf(parts);
  }

  /** Creates a new job; throws {@link IllegalArgumentException} if the name is not valid. */
  public static Job submitted(String name, JobRequest request, Moment now, int position) {
    return JobBuilder.builder()
        .name(JobRequest.checkedName(name))
        .request(request)
        .submittedAt(now)
        .position(position)
        .parts(Collections.nCopies(partsInRow(request), newPart(request)))
        .waitsFor(request.optionsOrNone().dependencies())
        .build();
  }

  static JobTask newPart(JobRequest request) {
    return request.optionsOrNone().holdsTasks() ? JobTask.HELD : JobTask.NEW;
  }

  /** Returns the tasks of a large job as far as no slice is stored for them. */
  List<JobTask> impliedParts(int from, int count) {
    if (packed == null) {
      return Collections.nCopies(count, newPart(request));
    }
    List<JobTask> implied = new ArrayList<>();
    int until = 0;
    for (EqualTasks equal : packed) {
      until += equal.count;
      while (implied.size() < count && from + implied.size() < until) {
        implied.add(equal.each);
      }
    }
    return implied;
  }

  /** Returns the name of the scheduler that places it. */
  public String scheduler() {
    return Objects.requireNonNullElse(customScheduler, SCHEDULER);
  }

  /** Returns the terms on which its tasks compete. */
  public Entitlement entitlement() {
    return request.entitlement().withScheduler(scheduler());
  }

  public Id id() {
    return new Id(name, Objects.requireNonNullElse(firstSubmittedAt, submittedAt));
  }

  /** Returns the job that a dependency means. A row of release 0.5.0 does not say. */
  public Optional<Id> idOf(Dependency dependency) {
    return dependsOn.stream().filter(id -> id.name.equals(dependency.job())).findAny();
  }

  /** Returns the time of its submission, or of its last retry. */
  public Moment queuedAt() {
    return Objects.requireNonNullElse(retriedAt, submittedAt);
  }

  /** Returns the priority that orders it only among the jobs of its share, as in AWS Batch. */
  public int priorityInShare() {
    BatchDetails batch = request.optionsOrNone().batch();
    if (batch != null) {
      return batch.priorityInShare();
    }
    return request.optionsOrNone().keepsPriorityInShare() ? request.priority() : 0;
  }

  /** Returns the priority that its author gave it. A job has only one of the two kinds. */
  public int shownPriority() {
    return request.entitlement().priority() + priorityInShare();
  }

  public Job withoutDetails() {
    return with().request(request.withoutDetails()).trimmed(true).build();
  }

  /** Returns the text from which the ID of a start of a task is derived. Both count from 0. */
  public String origin(int number, int start) {
    return "job/" + name + "/" + submittedAt.millis() + "/" + number + "/" + start;
  }

  private static int partsInRow(JobRequest request) {
    return request.count() > Slice.TASKS_MAX ? 0 : request.count();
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

  /** Whether it may still start tasks. */
  public boolean isOpen() {
    return end == null;
  }

  /** Whether it has ended, and all its tasks have stopped. */
  public boolean isOver() {
    return end != null && !ending;
  }

  /** Returns its end, once that is final. */
  public Optional<End> outcome() {
    return ending ? Optional.empty() : Optional.ofNullable(end);
  }

  public boolean hasSucceeded() {
    return outcome().filter(how -> how.result() == End.Result.SUCCEEDED).isPresent();
  }

  /** Whether its slices have rows of their own. */
  public boolean isLarge() {
    return parts.isEmpty();
  }

  public int sliceCount() {
    return Math.ceilDiv(request.count(), Slice.TASKS_MAX);
  }

  /** When it is late; {@link Long#MAX_VALUE}: never. */
  public long deadlineMillis() {
    return request.deadlineSeconds() == 0
        ? Long.MAX_VALUE
        : submittedAt.millis() + request.deadlineSeconds() * SECOND_MILLIS;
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
    SortedMap<String, String> more = new TreeMap<>(variables);
    node(number).ifPresent(own -> more.putAll(own.environment()));
    return request.settingsOrNone().overrides(definition, commandOf(number), name, number, more);
  }

  /** The command of a task; empty: as defined. */
  @Internal
  public List<String> commandOf(int number) {
    return node(number).map(BatchDetails.Nodes::command).orElse(request.command());
  }

  private Optional<BatchDetails.Nodes> node(int number) {
    return Optional.ofNullable(request.optionsOrNone().batch())
        .flatMap(batch -> batch.ofRank(number));
  }
}
