package dev.ordinal.console.cluster.view;

import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.FeatureRows;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A task with its containers. Commands and variables are left out, as they may hold secrets. */
public record TaskDetail(
    TaskLine task,
    String arn,
    String key,
    String share,
    @Nullable String address,
    @Nullable String startedBy,
    @Nullable String cpu,
    @Nullable String memory,
    @Nullable String gpus,
    List<ContainerLine> containers) {
  /** One container of the task. */
  public record ContainerLine(
      String name,
      @Nullable String image,
      TaskStatus state,
      HealthStatus health,
      List<String> checks,
      @Nullable Integer exitCode,
      @Nullable String reason,
      List<String> ports) {}

  public static Optional<TaskDetail> of(Catalog live, String cluster, String id) {
    Catalog catalog = Archive.including(live);
    return UnplacedRows.anyTask(catalog, cluster, id)
        .map(Versioned::value)
        .map(task ->
            new TaskDetail(
                TaskLine.of(task, catalog),
                task.taskArn(),
                Archive.keyOf(live, task).text(),
                task.entitlement().share(),
                FeatureRows.addressOf(catalog, task).orElse(null),
                task.startedBy(),
                task.cpu(),
                task.memory(),
                gpus(catalog, task),
                task.progress().containers().stream().map(each -> line(task, each)).toList()));
  }

  /** Such as {@code 0.25 of GPU-1}; null if the task has none. */
  private static @Nullable String gpus(Catalog catalog, Task task) {
    if (task.gpuIds().isEmpty()) {
      return null;
    }
    String share =
        catalog
            .definition(task.taskDefinitionArn())
            .map(definition -> Needs.of(task, definition).gpu())
            .filter(GpuNeed::isShare)
            .map(need -> need.amount() + " of ")
            .orElse("");
    return share + String.join(", ", task.gpuIds());
  }

  private static ContainerLine line(Task task, Container container) {
    return new ContainerLine(
        container.name(),
        container.spec().image(),
        container.lastStatus(),
        container.health(),
        ServerChecks.of(task, container.name()),
        container.exitCode(),
        container.reason(),
        container.networkBindings().stream()
            .map(port -> port.hostPort() + " → " + port.containerPort())
            .toList());
  }
}
