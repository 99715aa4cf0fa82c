package dev.ordinal.client.internal.mirror;

import dev.ordinal.client.HistoryId;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Mirror;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.client.internal.read.ViewReads;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The rows of a mirror at one order ID, in a persistent tree that shares structure with later
 * views. So a view is free to take, and a slow reader never delays the feed.
 */
public record MirrorView(
    MirrorScope scope, HistoryId history, OrderId order, RowTree rows, @Nullable ViewReads reads)
    implements Mirror.View, ViewReads.Source {

  public MirrorView(MirrorScope scope, HistoryId history, OrderId order, RowTree rows) {
    this(scope, history, order, rows, scope.excluded() == null ? new ViewReads() : null);
  }

  /** The view before the first load. */
  public static MirrorView empty(MirrorScope scope) {
    return new MirrorView(scope, HistoryId.ANY, OrderId.NONE, RowTree.EMPTY);
  }

  /** The same rows for another reader, whose transactions depend only on its own reads. */
  MirrorView unread() {
    return new MirrorView(scope, history, order, rows);
  }

  @Override
  public Optional<Row> get(Key key) {
    Row row = rows.get(key);
    if (row == null) {
      scope.requireInside(key);
    }
    if (reads != null) {
      reads.add(key);
    }
    return Optional.ofNullable(row);
  }

  @Override
  public Stream<Row> scan(KeyRange range) {
    scope.requireInside(range);
    if (reads != null) {
      reads.add(range);
    }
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
