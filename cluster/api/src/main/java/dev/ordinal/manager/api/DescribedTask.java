package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.UnplacedRows;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskSetup;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.model.UnplacedTask;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A task as the API returns it. Its tags are empty unless they were asked for. */
sealed interface DescribedTask {

  static DescribedTask of(Versioned<Task> task) {
    return of(task, List.of());
  }

  static DescribedTask withTags(Versioned<Task> task, Catalog catalog) {
    return of(task, UnplacedRows.tags(catalog, task.value()));
  }

  static DescribedTask of(Versioned<Task> stored, List<Tag> tags) {
    Task task = stored.value().described();
    if (task.isPlaced()) {
      return new OnInstance(task, stored.version(), "CONNECTED", stored.value().createdAt(), tags);
    }
    Task.Progress progress = task.progress();
    return new WithoutInstance(
        task.taskArn(),
        task.clusterArn(),
        task.taskDefinitionArn(),
        task.overrides(),
        task.startedBy(),
        task.group(),
        task.createdAt(),
        task.cpu(),
        task.memory(),
        progress.isStopped() ? TaskStatus.STOPPED.name() : UnplacedTask.PROVISIONING,
        progress.desiredStatus(),
        progress.containers(),
        progress.times().stoppingAt(),
        progress.stoppedAt(),
        progress.stoppedReason(),
        progress.stopCode(),
        progress.healthStatus(),
        task.setup(),
        stored.version(),
        tags);
  }

  /**
   * A task that was placed.
   *
   * @param connectivity always {@code CONNECTED}: tasks are placed only with connected agents
   */
  record OnInstance(
      @JsonUnwrapped Task task,
      long version,
      String connectivity,
      Moment connectivityAt,
      List<Tag> tags)
      implements DescribedTask {}

  /** A task that waits for capacity, or was stopped while it waited. */
  record WithoutInstance(
      String taskArn,
      String clusterArn,
      String taskDefinitionArn,
      Task.Overrides overrides,
      @Nullable String startedBy,
      String group,
      Moment createdAt,
      @Nullable String cpu,
      @Nullable String memory,
      String lastStatus,
      TaskStatus desiredStatus,
      List<Container> containers,
      @Nullable Moment stoppingAt,
      @Nullable Moment stoppedAt,
      @Nullable String stoppedReason,
      Task.@Nullable StopCode stopCode,
      HealthStatus healthStatus,
      @JsonUnwrapped TaskSetup setup,
      long version,
      List<Tag> tags)
      implements DescribedTask {}
}
