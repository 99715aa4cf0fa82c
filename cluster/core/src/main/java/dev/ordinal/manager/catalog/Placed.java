package dev.ordinal.manager.catalog;

import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;

/** What placement needs to know about a task on an instance. */
public record Placed(String group, TaskStatus lastStatus, TaskStatus desiredStatus) {
  static Placed of(Task task) {
    Task.Progress progress = task.progress();
    return new Placed(task.group(), progress.lastStatus(), progress.desiredStatus());
  }

  public boolean isToRun() {
    return desiredStatus == TaskStatus.RUNNING;
  }
}
