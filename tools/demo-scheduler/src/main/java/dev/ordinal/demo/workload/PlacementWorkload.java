package dev.ordinal.demo.workload;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.PendingTask;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Nodes, and the tasks to place on them in their order of arrival.
 *
 * @param tasks names are distinct
 */
public record PlacementWorkload(NodePool cluster, List<PendingTask> tasks) {
  public PlacementWorkload {
    tasks = List.copyOf(tasks);
  }

  /**
   * The same cluster with the first {@code tasksMax} tasks, or all if there are fewer.
   *
   * @throws IllegalArgumentException if it is negative
   */
  public PlacementWorkload limitedTo(int tasksMax) {
    checkArgument(tasksMax >= 0, "tasks must be at least 0, was %s", tasksMax);
    return new PlacementWorkload(cluster, tasks.subList(0, Math.min(tasksMax, tasks.size())));
  }

  /** The tasks of the scheduler {@code index}, from 0, if they are dealt out in turn. */
  public List<PendingTask> share(int index, int schedulers) {
    return IntStream.iterate(index, task -> task < tasks.size(), task -> task + schedulers)
        .mapToObj(tasks::get)
        .toList();
  }

  /** Whether the tasks have classes. */
  public boolean hasQos() {
    return !tasks.isEmpty() && tasks.getFirst().qos() != null;
  }
}
