package dev.ordinal.batch.aws;

import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.model.BatchDetails;
import dev.ordinal.batch.model.End;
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
    int starts = isArrayParent() ? 0 : state.part(index()).starts();
    return seen.tasks(
            request().cluster(),
            IntStream.range(Math.max(0, starts - most), starts)
                .mapToObj(start -> JobRows.taskId(state.job(), index(), start)))
        .toList();
  }

  /** Returns the fields of a list. */
  ObjectNode summary(Realm realm) {
    Job job = state.job();
    String id = number == null ? job.name() : JobVariables.childId(job, number);
    Status status = status();
    boolean waits = status == Status.PENDING || status == Status.RUNNABLE;
    ObjectNode fields =
        waits
            ? BatchCall.object()
            : attempts(1).stream().map(this::attempt).findAny().orElseGet(BatchCall::object);
    fields
        .put("jobId", id)
        .put("jobArn", BatchArn.JOB.of(realm, id))
        .put("jobName", name())
        .put("jobDefinition", BatchArn.JOB_DEFINITION.of(realm, definition()))
        .put("shareIdentifier", request().share())
        .put("createdAt", job.submittedAt().millis())
        .put("status", status.name());
    End end = job.outcome().orElse(null);
    if (end != null && (number == null || !fields.hasNonNull("stoppedAt"))) {
      fields.put("stoppedAt", end.at().millis());
      if (status == Status.FAILED && end.result() != End.Result.SUCCEEDED) {
        fields.put("statusReason", end.reason().isEmpty() ? end.result().name() : end.reason());
      }
    } else if (status == Status.FAILED && !fields.hasNonNull("statusReason")) {
      fields.put("statusReason", "It was cancelled, or the task that it depends on has failed.");
    }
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

  ObjectNode attempt(Task task) {
    Task.Progress progress = task.progress();
    Optional<ContainerDefinition> main =
        seen.definition(request().taskDefinition()).map(MainContainer::of);
    Container container =
        progress.containers().stream()
            .filter(each -> main.isEmpty() || main.get().name().equals(each.name()))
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
        .put(
            "logStreamName",
            main.map(ContainerDefinition::logConfiguration)
                .map(logs -> logs.options())
                .map(options -> options.get("awslogs-stream-prefix"))
                .map(prefix -> String.join("/", prefix, container.name(), task.id()))
                .orElse(null));
    return fields;
  }

  private static @Nullable Long millis(@Nullable Moment moment) {
    return moment == null ? null : moment.millis();
  }
}
