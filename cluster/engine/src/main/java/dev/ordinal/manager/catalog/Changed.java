package dev.ordinal.manager.catalog;

import dev.ordinal.manager.model.ServiceChange;
import dev.ordinal.manager.model.Task;
import java.util.List;

/**
 * The tasks, instances and services that one transaction changed.
 *
 * @param order its order ID
 * @param tasks as they are after it, by cluster and ID
 * @param instances likewise, without deleted ones
 * @param services likewise, with their state before it
 * @param unplaced the tasks that wait for room, or have stopped without an instance
 */
public record Changed(
    long order,
    List<Task> tasks,
    List<InstanceState> instances,
    List<ServiceChange> services,
    List<Task> unplaced) {
  public Changed {
    tasks = List.copyOf(tasks);
    instances = List.copyOf(instances);
    services = List.copyOf(services);
    unplaced = List.copyOf(unplaced);
  }

  /** Without tasks that have no instance. */
  public Changed(
      long order, List<Task> tasks, List<InstanceState> instances, List<ServiceChange> services) {
    this(order, tasks, instances, services, List.of());
  }

  /** Without services. */
  public Changed(long order, List<Task> tasks, List<InstanceState> instances) {
    this(order, tasks, instances, List.of());
  }

  public boolean isEmpty() {
    return tasks.isEmpty() && instances.isEmpty() && services.isEmpty() && unplaced.isEmpty();
  }
}
