package dev.ordinal.server.etcd.kv;

import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;

/** Answers one range read from a view. */
final class RangeRead {
  private final KvView view;
  private final KeyRange keys;
  private final RangeOptions options;
  private final AnswerSize size;
  private final long limit;
  private final List<Row> rows = new ArrayList<>();
  private long count;
  private boolean more;

  private RangeRead(KvView view, KvOp.Range range, AnswerSize size) {
    this.view = view;
    this.keys = range.keys();
    this.options = range.options();
    this.size = size;
    this.limit = options.limit() > 0 ? options.limit() : Long.MAX_VALUE;
  }

  /** {@code revision} is that of the response header, also for a read of the past. */
  static KvResult.Rows of(KvView view, KvOp.Range range, long revision, AnswerSize size) {
    RangeRead read = new RangeRead(view, range, size);
    if (range.options().detail() == RangeOptions.Detail.COUNT) {
      read.countOnly();
    } else if (range.options().isPlain()) {
      read.first();
    } else {
      read.best();
    }
    boolean keysOnly = range.options().detail() != RangeOptions.Detail.VALUES;
    return new KvResult.Rows(revision, read.rows, read.more, read.count, keysOnly);
  }

  private void countOnly() {
    if (EtcdKeys.isOneKey(keys)) {
      count = view.get(keys.start()) == null ? 0 : 1;
    } else {
      count = view.count(keys);
    }
  }

  /** Reads up to the limit, and only counts the rest. */
  private void first() {
    RowCursor cursor = new RowCursor(view, keys, limit, options.needsValues());
    for (Row row = cursor.next(); row != null; row = count < limit ? cursor.next() : null) {
      size.add(row, options.needsValues());
      rows.add(row);
      count++;
    }
    if (count == limit && !EtcdKeys.isOneKey(keys)) {
      count += view.countAfter(keys, rows.getLast().key(), count);
      more = count > limit;
    }
  }

  /** Reads the whole range, and keeps the best rows so far in a heap. */
  private void best() {
    Comparator<Row> order = options.order();
    PriorityQueue<Row> worstFirst = new PriorityQueue<>(order.reversed());
    RowCursor cursor = new RowCursor(view, keys, options.needsValues());
    for (Row row = cursor.next(); row != null; row = cursor.next()) {
      count++;
      if (options.admits(row.version())) {
        worstFirst.add(row);
        size.add(row, options.needsValues());
      }
      if (worstFirst.size() > limit) {
        size.remove(worstFirst.remove(), options.needsValues());
        more = true;
      }
    }
    rows.addAll(worstFirst);
    rows.sort(order);
  }
}
