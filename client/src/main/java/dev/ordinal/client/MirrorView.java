package dev.ordinal.client;

import java.util.Optional;
import java.util.stream.Stream;

/**
 * The rows of a mirror at one order ID, in a persistent tree that shares structure with later
 * views. So a view is free to take, and a slow reader never delays the feed.
 */
record MirrorView(MirrorScope scope, HistoryId history, OrderId order, RowTree rows)
    implements Mirror.View {

  /** The view before the first load. */
  static MirrorView empty(MirrorScope scope) {
    return new MirrorView(scope, HistoryId.ANY, OrderId.NONE, RowTree.EMPTY);
  }

  @Override
  public Optional<Row> get(Key key) {
    Row row = rows.get(key);
    if (row == null) {
      scope.warnIfOutside(key);
    }
    return Optional.ofNullable(row);
  }

  @Override
  public Stream<Row> scan(KeyRange range) {
    scope.warnIfOutside(range);
    return rows.scan(range);
  }

  @Override
  public int size() {
    return rows.size();
  }

  /** Views of different mirrors are equal if they show the same state. */
  @Override
  public boolean equals(Object other) {
    return other instanceof MirrorView view
        && history.equals(view.history)
        && order.equals(view.order)
        && rows.equals(view.rows);
  }

  @Override
  public int hashCode() {
    return order.hashCode();
  }

  @Override
  public String toString() {
    return "MirrorView[order=" + order + ", rows=" + rows.size() + "]";
  }
}
