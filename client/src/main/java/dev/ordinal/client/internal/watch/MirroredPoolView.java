package dev.ordinal.client.internal.watch;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import dev.ordinal.client.internal.mirror.MirrorView;
import dev.ordinal.client.internal.mirror.RowTree;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The pools among the rows of a mirror, for a replica that answers a watch with records. */
final class MirroredPoolView extends PoolView {
  private final RowTree rows;

  /** Negative until it is asked for, because it takes a scan. */
  private int size = -1;

  MirroredPoolView(MirrorView view) {
    super(view.history(), view.order());
    this.rows = view.rows();
  }

  @Override
  int size() {
    int known = size;
    if (known < 0) {
      known = (int) poolRows().count();
      size = known;
    }
    return known;
  }

  @Override
  @Nullable Pool find(Key key) {
    Row row = rows.get(key);
    return row != null && row.isPool() ? row.pool() : null;
  }

  @Override
  Iterator<Map.Entry<Key, Pool>> ascending() {
    return poolRows().map(row -> Map.entry(row.key(), row.pool())).iterator();
  }

  private Stream<Row> poolRows() {
    return rows.scan(KeyRange.all()).filter(Row::isPool);
  }
}
