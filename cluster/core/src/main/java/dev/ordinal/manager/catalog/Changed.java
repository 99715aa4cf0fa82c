package dev.ordinal.manager.catalog;

import dev.ordinal.manager.model.Task;
import java.util.List;

/**
 * The tasks and instances that one transaction changed.
 *
 * @param order its order ID
 * @param tasks as they are after it, by cluster and ID
 * @param instances likewise, without deleted ones
 */
public record Changed(long order, List<Task> tasks, List<InstanceState> instances) {
  public Changed {
    tasks = List.copyOf(tasks);
    instances = List.copyOf(instances);
  }

  public boolean isEmpty() {
    return tasks.isEmpty() && instances.isEmpty();
  }
}
