package dev.ordinal.manager.catalog;

import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.scheduler.chain.GpuTask;
import dev.ordinal.scheduler.chain.Need;
import org.jspecify.annotations.Nullable;

/**
 * What placement needs to know about a task on an instance.
 *
 * @param size null if the task has no GPU, or an older version has written the row
 */
public record Placed(
    String group, TaskStatus lastStatus, TaskStatus desiredStatus, @Nullable GpuTask size) {
  /** Without GPUs. */
  public Placed(String group, TaskStatus lastStatus, TaskStatus desiredStatus) {
    this(group, lastStatus, desiredStatus, null);
  }

  /** {@code need} may be null for a task without GPUs. */
  static Placed of(Task task, @Nullable Need need) {
    Task.Progress progress = task.progress();
    GpuTask size = need == null ? null : GpuTask.of(need);
    return new Placed(task.group(), progress.lastStatus(), progress.desiredStatus(), size);
  }

  public boolean isToRun() {
    return desiredStatus == TaskStatus.RUNNING;
  }
}
