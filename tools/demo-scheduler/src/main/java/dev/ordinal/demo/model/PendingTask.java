package dev.ordinal.demo.model;

import static com.google.common.base.Preconditions.checkArgument;

/**
 * Something to be placed.
 *
 * @param name unique among the tasks of a workload
 */
public record PendingTask(String name, ResourceRequest request) {
  public PendingTask {
    checkArgument(!name.isEmpty(), "a task needs a name");
  }
}
