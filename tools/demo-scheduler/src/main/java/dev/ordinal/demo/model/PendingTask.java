package dev.ordinal.demo.model;

import static com.google.common.base.Preconditions.checkArgument;

import org.jspecify.annotations.Nullable;

/**
 * Something to be placed.
 *
 * @param name unique among the tasks of a workload
 * @param qos null: all tasks of the workload have the same precedence
 */
public record PendingTask(String name, ResourceRequest request, @Nullable Qos qos) {
  public PendingTask {
    checkArgument(!name.isEmpty(), "a task needs a name");
  }

  public PendingTask(String name, ResourceRequest request) {
    this(name, request, null);
  }
}
