package dev.ordinal.engine.commit;

import dev.ordinal.client.Group;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Operation;
import dev.ordinal.client.OrderId;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Holds keys and key ranges. */
final class RowSet {
  private final Set<Key> keys = new LinkedHashSet<>();
  private final List<KeyRange> ranges = new ArrayList<>();

  void add(Key key) {
    keys.add(key);
  }

  void add(KeyRange range) {
    ranges.add(range);
  }

  /** Adds the rows that {@code operation} changes. */
  void add(Operation operation) {
    if (operation instanceof Operation.DeleteRange deletion) {
      add(deletion.range());
    } else {
      add(operation.key());
    }
  }

  void addAll(RowSet other) {
    keys.addAll(other.keys);
    ranges.addAll(other.ranges);
  }

  /** Makes {@code group} depend on these rows as they were at {@code order}. */
  void readAt(OrderId order, Group.Builder group) {
    keys.forEach(key -> group.read(new Group.ReadKey(key, order)));
    ranges.forEach(range -> group.read(new Group.ReadRange(range, order)));
  }

  /** Returns whether the sets share a row. It is fastest if {@code other} is the smaller one. */
  boolean intersects(RowSet other) {
    for (Key key : other.keys) {
      if (keys.contains(key) || isInRange(key)) {
        return true;
      }
    }
    for (KeyRange range : other.ranges) {
      if (isInRange(range.start())
          || keys.stream().anyMatch(range::contains)
          || ranges.stream().map(KeyRange::start).anyMatch(range::contains)) {
        return true;
      }
    }
    return false;
  }

  private boolean isInRange(Key key) {
    return !ranges.isEmpty() && ranges.stream().anyMatch(range -> range.contains(key));
  }
}
