package dev.ordinal.scheduler.submit;

import com.google.common.collect.Lists;
import dev.ordinal.client.OrderId;
import dev.ordinal.scheduler.cluster.PendingTask;
import java.util.List;

/**
 * Tasks that are proposed in one transaction.
 *
 * @param tasks at least one
 * @param attempts how often they were proposed
 * @param readyAt the order ID that the mirror must reach before a retry; an earlier retry would
 *     repeat the same plan and be refused again
 * @param uncertain whether an earlier proposal had an unknown outcome
 */
record Bundle(List<PendingTask> tasks, int attempts, OrderId readyAt, boolean uncertain) {
  Bundle {
    tasks = List.copyOf(tasks);
  }

  /** Cuts the tasks into bundles of {@code size}, in order; the last may be smaller. */
  static List<Bundle> of(List<PendingTask> tasks, int size) {
    return Lists.partition(tasks, size).stream()
        .map(some -> new Bundle(some, 0, OrderId.NONE, false))
        .toList();
  }

  /** The same for fewer tasks. */
  Bundle with(List<PendingTask> fewer) {
    return new Bundle(fewer, attempts, readyAt, uncertain);
  }

  /** The same after one more proposal. */
  Bundle proposedOnce() {
    return new Bundle(tasks, attempts + 1, readyAt, uncertain);
  }

  Bundle readyAt(OrderId order) {
    return new Bundle(tasks, attempts, order, uncertain);
  }

  Bundle asUncertain() {
    return new Bundle(tasks, attempts, readyAt, true);
  }

  /** Each task on its own. */
  List<Bundle> apart() {
    return tasks.stream().map(task -> with(List.of(task))).toList();
  }
}
