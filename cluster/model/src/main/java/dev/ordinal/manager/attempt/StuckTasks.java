package dev.ordinal.manager.attempt;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskStatus;

/**
 * Tells the tasks that cannot be killed, as when a process waits for a silent file server. They
 * keep their resources until they end, but do no more work.
 */
@Internal
public final class StuckTasks {
  /** The reason of such a container. */
  public static final String REASON =
      "CannotStopContainerError: it has outlived the signal to kill it";

  private StuckTasks() {}

  public static boolean includes(Task task) {
    return !task.progress().isStopped()
        && task.progress().containers().stream()
            .anyMatch(
                each -> each.lastStatus() != TaskStatus.STOPPED && REASON.equals(each.reason()));
  }
}
