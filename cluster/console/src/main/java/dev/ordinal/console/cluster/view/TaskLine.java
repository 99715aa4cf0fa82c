package dev.ordinal.console.cluster.view;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.usage.TaskTotals;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A task in a list.
 *
 * @param definition family and revision
 * @param exitCode the first one that is not 0, or else 0; null while no container has exited
 * @param cpu the units that it reserves
 * @param memory MiB, likewise
 * @param used by a stopped task; null: unknown
 */
public record TaskLine(
    String id,
    String group,
    String definition,
    State state,
    HealthStatus health,
    String instance,
    String instanceName,
    Moment createdAt,
    @Nullable Moment startedAt,
    @Nullable Moment stoppedAt,
    @Nullable String reason,
    @Nullable Integer exitCode,
    @Nullable String cpu,
    @Nullable String memory,
    @Nullable TaskTotals used) {
  /** The status of a task, with its desired status and the way it ended. */
  public enum State {
    RUNNING,
    PENDING,
    STOPPING,
    STOPPED,
    FAILED
  }

  static TaskLine of(Task task, Catalog catalog) {
    Task.Progress progress = task.progress();
    return new TaskLine(
        task.id(),
        task.group(),
        definition(task.taskDefinitionArn()),
        state(task),
        progress.healthStatus(),
        task.instanceId(),
        InstanceViews.name(catalog, task.clusterName(), task.instanceId()),
        task.createdAt(),
        progress.startedAt(),
        progress.stoppedAt(),
        progress.stoppedReason(),
        exitCode(task),
        task.cpu(),
        task.memory(),
        TaskTotals.find(task).orElse(null));
  }

  static String definition(String arn) {
    return arn.substring(arn.lastIndexOf('/') + 1);
  }

  static State state(Task task) {
    Task.Progress progress = task.progress();
    if (progress.isStopped()) {
      return hasFailed(task) ? State.FAILED : State.STOPPED;
    } else if (progress.isToStop()) {
      return State.STOPPING;
    }
    return progress.lastStatus() == TaskStatus.RUNNING ? State.RUNNING : State.PENDING;
  }

  private static boolean hasFailed(Task task) {
    Task.StopCode code = task.progress().stopCode();
    Integer exitCode = exitCode(task);
    return code == Task.StopCode.TASK_FAILED_TO_START
        || (code == Task.StopCode.ESSENTIAL_CONTAINER_EXITED && exitCode != null && exitCode != 0);
  }

  private static @Nullable Integer exitCode(Task task) {
    return task.progress().containers().stream()
        .map(Container::exitCode)
        .filter(Objects::nonNull)
        .reduce((first, next) -> first != 0 ? first : next)
        .orElse(null);
  }
}
