package dev.ordinal.manager.catalog;

import com.google.common.collect.Comparators;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Finds tasks of all groups through the index, without parsing the others. */
@Internal
public final class TaskIndex {
  private TaskIndex() {}

  /** Returns whether the catalog has indexes. One of the past has none, and must scan its rows. */
  public static boolean exists(Catalog seen) {
    return seen instanceof IndexedCatalog;
  }

  /** Returns the tasks of a cluster that have not stopped. */
  public static Stream<Task> live(Catalog seen, String cluster) {
    return seen.tasks(
        cluster,
        seen.taskGroups(cluster).values().stream().flatMap(group -> group.live().stream()));
  }

  /** Returns whether the task is still on that instance. It parses nothing. */
  public static boolean isPlaced(Catalog seen, Touched.Assignment task) {
    return seen.view()
        .get(Keys.PLACED.key(task.cluster(), task.instance(), task.task()))
        .isPresent();
  }

  /** Returns up to {@code count} preempted tasks that have stopped, the latest first. */
  public static Stream<Task> lastPreempted(Catalog seen, String cluster, int count) {
    List<Map.Entry<String, Long>> all =
        seen.taskGroups(cluster).values().stream()
            .flatMap(group ->
                group.preempted().stream()
                    .map(id -> Map.entry(id, group.stopped().getOrDefault(id, 0L))))
            .toList();
    List<Map.Entry<String, Long>> last =
        all.stream()
            .collect(
                Comparators.greatest(Math.min(count, all.size()), Map.Entry.comparingByValue()));
    return seen.tasks(cluster, last.stream().map(Map.Entry::getKey));
  }

  /** Returns whether the store has a task of this group that has stopped by preemption. */
  public static boolean hasPreempted(Catalog seen, String cluster, String group) {
    return !seen.taskGroups(cluster).getOrDefault(group, TaskGroup.EMPTY).preempted().isEmpty();
  }
}
