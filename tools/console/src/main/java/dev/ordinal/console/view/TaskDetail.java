package dev.ordinal.console.view;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.TaskStatus;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A task with its containers. Commands and variables are left out, as they may hold secrets. */
public record TaskDetail(
    TaskLine task, String arn, @Nullable String startedBy, List<ContainerLine> containers) {
  /** One container of the task. */
  public record ContainerLine(
      String name,
      @Nullable String image,
      TaskStatus state,
      HealthStatus health,
      @Nullable Integer exitCode,
      @Nullable String reason,
      List<String> ports) {}

  public static Optional<TaskDetail> of(Catalog catalog, String cluster, String id) {
    return catalog
        .task(cluster, id)
        .map(Versioned::value)
        .map(task ->
            new TaskDetail(
                TaskLine.of(task, catalog),
                task.taskArn(),
                task.startedBy(),
                task.progress().containers().stream().map(TaskDetail::line).toList()));
  }

  private static ContainerLine line(Container container) {
    return new ContainerLine(
        container.name(),
        container.spec().image(),
        container.lastStatus(),
        container.health(),
        container.exitCode(),
        container.reason(),
        container.networkBindings().stream()
            .map(port -> port.hostPort() + " → " + port.containerPort())
            .toList());
  }
}
