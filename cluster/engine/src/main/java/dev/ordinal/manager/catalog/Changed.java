package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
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
 * @param unplaced the tasks that wait for capacity, or have stopped without an instance
 */
@Internal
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
}
