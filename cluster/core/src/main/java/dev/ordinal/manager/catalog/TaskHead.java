package dev.ordinal.manager.catalog;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import org.jspecify.annotations.Nullable;

/** The fields by which tasks are indexed. They are parsed much faster than a whole task. */
record TaskHead(String group, TaskStatus lastStatus, @Nullable Moment stoppedAt) {
  static TaskHead of(Task task) {
    return new TaskHead(task.group(), task.progress().lastStatus(), task.progress().stoppedAt());
  }

  boolean isStopped() {
    return lastStatus == TaskStatus.STOPPED;
  }
}
