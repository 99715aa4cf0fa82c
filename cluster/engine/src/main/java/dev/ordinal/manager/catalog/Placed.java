package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.share.Charge;
import dev.ordinal.scheduler.chain.GpuTask;
import org.jspecify.annotations.Nullable;

/**
 * What placement needs to know about a task on an instance.
 *
 * @param size null if the task has no GPU, or an older version has written the row
 * @param charge null if no usage counter includes the task
 */
@Internal
public record Placed(
    String group,
    TaskStatus lastStatus,
    TaskStatus desiredStatus,
    @Nullable GpuTask size,
    @Nullable Charge charge) {

  static Placed of(Task task, @Nullable GpuTask size, @Nullable Charge charge) {
    Task.Progress progress = task.progress();

    return new Placed(task.group(), progress.lastStatus(), progress.desiredStatus(), size, charge);
  }

  public boolean isToRun() {
    return desiredStatus == TaskStatus.RUNNING;
  }
}
