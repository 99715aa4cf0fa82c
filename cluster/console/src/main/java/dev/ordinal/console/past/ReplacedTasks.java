package dev.ordinal.console.past;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/**
 * Summaries of the earlier versions of tasks. It is immutable. A query scans them, so they are in
 * blocks and not in a tree node each.
 *
 * @param blocks by the last order ID that replaced one of their versions
 */
record ReplacedTasks<T>(TreePMap<Long, List<Version<T>>> blocks) {
  private static final int BLOCK_SIZE = 256;

  /** A task as it was from the order ID {@code since} to before {@code until}. */
  record Version<T>(String cluster, long since, long until, T summary) {}

  static <T> ReplacedTasks<T> empty() {
    return new ReplacedTasks<T>(TreePMap.empty());
  }

  /** Adds what a transaction replaced. It is older or newer than all others here. */
  ReplacedTasks<T> with(long order, List<Version<T>> replaced) {
    if (replaced.isEmpty()) {
      return this;
    }
    Map.Entry<Long, List<Version<T>>> beside =
        blocks.higherKey(order) == null ? blocks.lowerEntry(order) : blocks.higherEntry(order);
    if (beside == null || beside.getValue().size() >= BLOCK_SIZE) {
      return new ReplacedTasks<>(blocks.plus(order, replaced));
    }
    List<Version<T>> both = Stream.concat(beside.getValue().stream(), replaced.stream()).toList();
    return new ReplacedTasks<>(
        blocks.minus(beside.getKey()).plus(Math.max(order, beside.getKey()), both));
  }

  /** Drops the blocks that only moments before {@code order} need. */
  ReplacedTasks<T> since(long order) {
    return new ReplacedTasks<>(blocks.tailMap(order, false));
  }

  /** The tasks at {@code order} that were replaced or deleted by the order ID {@code present}. */
  List<T> at(String cluster, long order, long present) {
    List<T> found = new ArrayList<>();
    for (List<Version<T>> block : since(order).blocks.values()) {
      for (Version<T> each : block) {
        boolean wasCurrent = each.since() <= order && order < each.until();
        if (wasCurrent && each.until() <= present && each.cluster().equals(cluster)) {
          found.add(each.summary());
        }
      }
    }
    return found;
  }
}
