package dev.ordinal.manager.catalog;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import com.google.common.collect.Streams;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Compares the tasks of two states, without parsing any of them. */
public final class ChangedTasks {
  private ChangedTasks() {}

  /** The IDs of the cluster's tasks that differ, or exist in only one of the two states. */
  public static Set<String> between(Catalog one, Catalog other, String cluster) {
    KeyRange tasks = Keys.TASKS.under(cluster);
    return Streams.concat(
            differing(PastView.base(one.view()), PastView.base(other.view()), tasks).stream(),
            PastView.overlaid(one.view(), tasks),
            PastView.overlaid(other.view(), tasks))
        .filter(key -> !one.view().get(key).equals(other.view().get(key)))
        .map(Keys::last)
        .collect(Collectors.toSet());
  }

  /** Past states that were derived from each other have the same base, and need no walk. */
  private static List<Key> differing(ReadView one, ReadView other, KeyRange range) {
    if (one.order().equals(other.order()) && one.history().equals(other.history())) {
      return List.of();
    }
    PeekingIterator<Row> left = Iterators.peekingIterator(one.scan(range).iterator());
    PeekingIterator<Row> right = Iterators.peekingIterator(other.scan(range).iterator());
    List<Key> keys = new ArrayList<>();
    while (left.hasNext() && right.hasNext()) {
      Row row = left.peek();
      int order = compare(row, right.peek());
      if (order != 0) {
        keys.add((order < 0 ? left : right).next().key());
      } else if (!left.next().equals(right.next())) {
        keys.add(row.key());
      }
    }
    Iterators.concat(left, right).forEachRemaining(row -> keys.add(row.key()));
    return keys;
  }

  /** Two states share most rows as objects, which saves reading their keys. */
  @SuppressWarnings("ReferenceEquality")
  private static int compare(Row one, Row other) {
    return one == other ? 0 : one.key().compareTo(other.key());
  }
}
