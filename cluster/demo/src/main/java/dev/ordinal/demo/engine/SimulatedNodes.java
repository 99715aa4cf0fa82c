package dev.ordinal.demo.engine;

import com.google.common.collect.Lists;
import dev.ordinal.demo.stored.EcsRecords;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.TaskIndex;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.Objects;

/** Stands in for the agents, which the demo's nodes do not have. */
final class SimulatedNodes {
  private static final int TASKS_IN_TRANSACTION = 100;

  private SimulatedNodes() {}

  /** Records the end of all tasks that were told to stop, and returns their IDs. */
  static List<String> endStoppingTasks(ClusterStore store) {
    List<String> stopping =
        TaskIndex.live(store.currentAtStart(), EcsRecords.CLUSTER)
            .filter(task -> task.progress().isToStop())
            .map(Task::id)
            .toList();
    Moment now = new Moment(store.host().clock().millis());
    for (List<String> some : Lists.partition(stopping, TASKS_IN_TRANSACTION)) {
      store.update(draft -> some.forEach(id -> end(draft, id, now)));
    }
    return stopping;
  }

  private static void end(Draft draft, String id, Moment now) {
    Task task = draft.task(EcsRecords.CLUSTER, id).orElseThrow().value();
    draft.update(
        task, task.progress().ended(Objects.requireNonNull(task.progress().stoppedReason()), now));
  }
}
