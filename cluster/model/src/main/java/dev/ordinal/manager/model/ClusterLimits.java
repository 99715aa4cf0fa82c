package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import org.jspecify.annotations.Nullable;

/**
 * What the operator has set for the work of a cluster that runs to its end.
 *
 * @param lostAfterSeconds the default of {@link TaskLimits#lostAfterSeconds} for new tasks
 * @param alwaysWaits whether every {@code RunTask} may wait for capacity. Otherwise only those for
 *     Fargate, or for a capacity provider with managed scaling, may
 * @param waitSeconds how long such a task may wait
 * @param waitingMax how many may wait
 */
@Internal
public record ClusterLimits(
    @Nullable Long lostAfterSeconds, boolean alwaysWaits, long waitSeconds, int waitingMax) {
  /** Amazon ECS also lets a task wait for 30 minutes. */
  public static final ClusterLimits DEFAULT = new ClusterLimits(null, false, 1_800, 1_000);

  /** Every manager plans all waiting tasks. */
  public static final int WAITING_MAX = 10_000;

  public ClusterLimits {
    var _ = new TaskLimits(null, lostAfterSeconds);
    TaskLimits.check("the wait of a task", waitSeconds, 1);
    if (waitingMax < 0 || waitingMax > WAITING_MAX) {
      throw new IllegalArgumentException(
          "0 to %d tasks can wait in a cluster, not %d".formatted(WAITING_MAX, waitingMax));
    }
  }

  /** Returns the limits of a task that sets none. */
  public TaskLimits ofTasks() {
    return new TaskLimits(null, lostAfterSeconds);
  }
}
