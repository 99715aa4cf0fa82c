package dev.ordinal.manager.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.manager.model.Task;

/** A task as the API returns it. */
record DescribedTask(@JsonUnwrapped Task task, long version) {
  static DescribedTask of(Versioned<Task> task) {
    return new DescribedTask(task.value().described(), task.version());
  }
}
