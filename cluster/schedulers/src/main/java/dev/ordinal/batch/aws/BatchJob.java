package dev.ordinal.batch.aws;

import com.google.common.collect.EnumMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.model.BatchDetails;
import dev.ordinal.batch.model.Cancellation;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Exit;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.JobVariables;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.MainContainer;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.node.ObjectNode;

/**
 * Shows the progress of a job, or of one of its tasks, in the terms of AWS Batch.
 *
 * @param number null: the whole job. Rank 0 stands for a gang
 */
record BatchJob(Catalog seen, JobState state, @Nullable Integer number) {
  enum Status {
    SUBMITTED,
    PENDING,
    RUNNABLE,
    STARTING,
    RUNNING,
    SUCCEEDED,
    FAILED
  }

  JobRequest request() {
    return state.job().request();
  }

  int index() {
    return Objects.requireNonNullElse(number, 0);
  }

  boolean isArrayParent() {
    return number == null && !request().gang() && request().count() > 1;
  }

  Stream<BatchJob> children() {
    return IntStream.range(0, request().count()).mapToObj(each -> new BatchJob(seen, state, each));
  }

  String name() {
    BatchDetails details = request().optionsOrNone().batch();
    return details == null ? state.job().name() : details.name();
  }

  String definition() {
    return Realm.name(Realm.Kind.TASK_DEFINITION, request().taskDefinition());
  }

  Status status() {
    JobTask part = state.part(index());
    if (state.status() == JobState.Status.SUCCEEDED
        ? !part.is(JobTask.State.FAILED)
        : number != null && part.is(JobTask.State.SUCCEEDED)) {
      return Status.SUCCEEDED;
    } else if (state.job().isOver()) {
      return Status.FAILED;
    } else if (isArrayParent()) {
      return Status.PENDING;
    } else if (number == null && state.job().ending()) {
      return Status.RUNNING;
    }
    return switch (part.state()) {
      case HELD -> Status.PENDING;
      case WAITING -> Status.RUNNABLE;
      case FAILED -> Status.FAILED;
      case STARTED, STOPPING, SUCCEEDED ->
          attempts(1).stream().anyMatch(task -> task.progress().startedAt() == null)
              ? Status.STARTING
              : Status.RUNNING;
    };
  }

  /** Returns its last tasks that the store still has, the oldest first. */
  List<Task> attempts(int most) {
    return seen.tasks(request().cluster(), taskIds(most)).toList();
  }

  Stream<String> taskIds(int most) {
    int starts = isArrayParent() ? 0 : state.part(index()).starts();
    return IntStream.range(Math.max(0, starts - most), starts)
        .mapToObj(start -> JobRows.taskId(state.job(), index(), start));
  }

  /** Returns the request for its end, if there was one that concerns it. */
  Optional<Cancellation> cancellation() {
    JobTask part = state.part(index());
    Exit exit = part.exit();
    boolean hasOwnEnd =
        number != null && part.starts() > 0 && exit != null && !exit.wasStoppedByScheduler();
    return Optional.ofNullable(number == null ? null : part.cancellation())
        .or(() ->
            Optional.ofNullable(state.job().cancellation())
                .filter(asked ->
                    !hasOwnEnd && (number == null || asked.terminates() || !part.isPresent())));
  }

  /** Returns the fields that lists, descriptions and events share. */
  ObjectNode summary(Realm realm) {
    Job job = state.job();
    String id = number == null ? job.name() : JobVariables.childId(job, number);
    Status status = status();
    boolean waits = status == Status.PENDING || status == Status.RUNNABLE;
    ObjectNode fields = waits ? BatchCall.object() : lastAttempt().orElseGet(BatchCall::object);
    fields
        .put("jobId", id)
        .put("jobArn", BatchArn.JOB.of(realm, id))
        .put("jobName", name())
        .put("jobDefinition", BatchArn.JOB_DEFINITION.of(realm, definition()))
        .put("shareIdentifier", request().share())
        .put("createdAt", job.submittedAt().millis())
        .put("status", status.name());
    End end = job.outcome().orElse(null);
    if (end != null && (number == null || !fields.hasNonNull("statusReason"))) {
      fields.put("stoppedAt", end.at().millis());
      if (status == Status.FAILED && end.result() != End.Result.SUCCEEDED) {
        fields.put("statusReason", end.reason().isEmpty() ? end.result().name() : end.reason());
      }
    } else if (status == Status.FAILED && !fields.hasNonNull("statusReason")) {
      fields.put("statusReason", "The task that it depends on has failed.");
    }
    cancellation()
        .map(Cancellation::reason)
        .filter(reason -> !reason.isEmpty() && status != Status.SUCCEEDED)
        .ifPresent(reason -> fields.put("statusReason", reason));
    if (request().gang()) {
      fields
          .putObject("nodeProperties")
          .put("numNodes", request().count())
          .put("nodeIndex", number)
          .put("isMainNode", number == null ? null : number == 0);
    } else if (request().count() > 1) {
      fields.putObject("arrayProperties").put("size", request().count()).put("index", number);
    }
    return fields;
  }

  /** The same with the number of an array's children in each status. */
  ObjectNode summaryWithChildren(Realm realm) {
    ObjectNode fields = summary(realm);
    if (isArrayParent()) {
      Multiset<Status> counts =
          EnumMultiset.create(children().map(BatchJob::status).toList(), Status.class);
      ObjectNode summary = fields.withObjectProperty("arrayProperties").putObject("statusSummary");
      Stream.of(Status.values())
          .forEach(status -> summary.put(status.name(), counts.count(status)));
    }
    return fields;
  }

  private Optional<ObjectNode> lastAttempt() {
    return attempts(1).stream().map(this::attempt).findAny().or(this::recordedAttempt);
  }

  /** Returns what the job itself has kept of the last attempt, whose task may be gone. */
  Optional<ObjectNode> recordedAttempt() {
    JobTask part = state.part(index());
    Exit exit = part.exit();
    if (exit == null || part.starts() == 0 || isArrayParent()) {
      return Optional.empty();
    }
    ObjectNode fields =
        BatchCall.object()
            .put(
                "stoppedAt",
                millis(part.endedAt().or(() -> state.job().outcome().map(End::at)).orElse(null)))
            .put(
                "statusReason",
                exit.reason() == null && exit.code() != null
                    ? Task.CONTAINER_EXITED
                    : exit.reason());
    fields
        .putObject("container")
        .put("exitCode", exit.code())
        .put("logStreamName", logStream(JobRows.taskId(state.job(), index(), part.starts() - 1)));
    return Optional.of(fields);
  }

  ObjectNode attempt(Task task) {
    Task.Progress progress = task.progress();
    Optional<String> main = mainContainer().map(ContainerDefinition::name);
    Container container =
        progress.containers().stream()
            .filter(each -> main.isEmpty() || main.get().equals(each.name()))
            .findFirst()
            .orElseThrow();
    ObjectNode fields =
        BatchCall.object()
            .put("startedAt", millis(progress.startedAt()))
            .put("stoppedAt", millis(progress.stoppedAt()))
            .put("statusReason", progress.stoppedReason());
    fields
        .putObject("container")
        .put("taskArn", task.taskArn())
        .put("containerInstanceArn", task.containerInstanceArn())
        .put("exitCode", container.exitCode())
        .put("reason", container.reason())
        .put("logStreamName", logStream(task.id()))
        .putArray("networkInterfaces");
    return fields;
  }

  private Optional<ContainerDefinition> mainContainer() {
    return seen.definition(request().taskDefinition()).map(MainContainer::of);
  }

  private @Nullable String logStream(String task) {
    return mainContainer()
        .flatMap(main ->
            Optional.ofNullable(main.logConfiguration())
                .map(logs -> logs.options())
                .map(options -> options.get("awslogs-stream-prefix"))
                .map(prefix -> String.join("/", prefix, main.name(), task)))
        .orElse(null);
  }

  private static @Nullable Long millis(@Nullable Moment moment) {
    return moment == null ? null : moment.millis();
  }
}
