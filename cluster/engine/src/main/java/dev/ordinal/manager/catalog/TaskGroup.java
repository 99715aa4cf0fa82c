package dev.ordinal.manager.catalog;

import com.google.common.collect.Iterators;
import com.google.common.collect.Streams;
import dev.ordinal.client.Row;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Preemptor;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;

/**
 * The IDs of the stored tasks of one group.
 *
 * @param live those that have not stopped
 * @param stopped the others, with their end in milliseconds since 1970
 * @param preempted those of the stopped ones that were preempted
 * @param failed those of them that may have failed
 */
record TaskGroup(
    TreePSet<String> live,
    TreePMap<String, Long> stopped,
    TreePSet<String> preempted,
    TreePSet<String> failed) {
  static final TaskGroup EMPTY =
      new TaskGroup(TreePSet.empty(), TreePMap.empty(), TreePSet.empty(), TreePSet.empty());

  /** Sorts the rows of tasks into groups, by name. */
  static NavigableMap<String, TaskGroup> of(Stream<Row> tasks, Documents documents) {
    NavigableMap<String, TaskGroup> groups = new TreeMap<>();
    tasks.forEach(row ->
        documents
            .head(row)
            .ifPresent(task -> {
              TaskGroup group = groups.getOrDefault(task.group(), EMPTY);
              groups.put(task.group(), group.with(Keys.last(row.key()), task));
            }));
    return groups;
  }

  TaskGroup with(String id, TaskHead task) {
    Moment end = task.stoppedAt();
    return task.isStopped()
        ? new TaskGroup(
            live.minus(id),
            stopped.plus(id, end == null ? 0 : end.millis()),
            Preemptor.in(task.stoppedReason()).isPresent()
                ? preempted.plus(id)
                : preempted.minus(id),
            task.mayHaveFailed() ? failed.plus(id) : failed.minus(id))
        : new TaskGroup(live.plus(id), stopped.minus(id), preempted.minus(id), failed.minus(id));
  }

  TaskGroup without(String id) {
    return new TaskGroup(live.minus(id), stopped.minus(id), preempted.minus(id), failed.minus(id));
  }

  boolean isEmpty() {
    return live.isEmpty() && stopped.isEmpty();
  }

  /** All IDs from {@code id} on, in order. */
  Stream<String> from(String id) {
    return Streams.stream(
        Iterators.mergeSorted(
            List.of(
                live.tailSet(id, true).iterator(), stopped.tailMap(id, true).keySet().iterator()),
            Comparator.<String>naturalOrder()));
  }
}
