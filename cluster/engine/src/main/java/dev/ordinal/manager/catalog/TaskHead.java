package dev.ordinal.manager.catalog;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The fields by which tasks are indexed. They are parsed much faster than a whole task. */
record TaskHead(
    String group,
    TaskStatus lastStatus,
    @Nullable Moment stoppedAt,
    @Nullable String taskDefinitionArn,
    Task.@Nullable StopCode stopCode,
    @Nullable String stoppedReason,
    List<Exit> containers) {
  TaskHead {
    containers = containers == null ? List.of() : List.copyOf(containers);
  }

  record Exit(@Nullable Integer exitCode) {}

  static TaskHead of(Task task) {
    Task.Progress progress = task.progress();
    List<Exit> exits =
        progress.isStopped()
            ? progress.containers().stream().map(each -> new Exit(each.exitCode())).toList()
            : List.of();
    return new TaskHead(
        task.group(),
        progress.lastStatus(),
        progress.stoppedAt(),
        task.taskDefinitionArn(),
        progress.stopCode(),
        progress.stoppedReason(),
        exits);
  }

  boolean isStopped() {
    return lastStatus == TaskStatus.STOPPED;
  }

  /** If this is false, the task has not failed. Otherwise only the whole task can tell. */
  boolean mayHaveFailed() {
    return switch (stopCode) {
      case null -> false;
      case USER_INITIATED -> false;
      case TASK_FAILED_TO_START, SERVICE_SCHEDULER_INITIATED -> true;
      case ESSENTIAL_CONTAINER_EXITED ->
          group.startsWith(Service.GROUP)
              || containers.stream().anyMatch(each -> !Objects.equals(each.exitCode(), 0));
    };
  }
}
