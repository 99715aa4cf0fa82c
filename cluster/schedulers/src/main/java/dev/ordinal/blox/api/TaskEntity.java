package dev.ordinal.blox.api;

import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A task in the JSON form of Blox. */
record TaskEntity(
    String clusterARN,
    String containerInstanceARN,
    List<ContainerEntity> containers,
    Moment createdAt,
    TaskStatus desiredStatus,
    TaskStatus lastStatus,
    Task.Overrides overrides,
    @Nullable Moment startedAt,
    @Nullable String startedBy,
    @Nullable Moment stoppedAt,
    @Nullable String stoppedReason,
    String taskARN,
    String taskDefinitionARN) {
  record ContainerEntity(
      String containerARN,
      @Nullable Integer exitCode,
      TaskStatus lastStatus,
      String name,
      List<Container.NetworkBinding> networkBindings,
      @Nullable String reason) {
    private static ContainerEntity of(Container container) {
      return new ContainerEntity(
          container.containerArn(),
          container.exitCode(),
          container.lastStatus(),
          container.name(),
          container.networkBindings(),
          container.reason());
    }
  }

  static TaskEntity of(Task task) {
    Task.Progress progress = task.progress();
    return new TaskEntity(
        task.clusterArn(),
        task.containerInstanceArn(),
        progress.containers().stream().map(ContainerEntity::of).toList(),
        task.createdAt(),
        progress.desiredStatus(),
        progress.lastStatus(),
        task.overrides(),
        progress.startedAt(),
        task.startedBy(),
        progress.stoppedAt(),
        progress.stoppedReason(),
        task.taskArn(),
        task.taskDefinitionArn());
  }
}
