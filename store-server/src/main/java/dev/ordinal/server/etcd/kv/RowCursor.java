package dev.ordinal.server.etcd.kv;

import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.store.ScanPage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.Collections;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Iterates over the rows of a range, and holds one page at a time. */
final class RowCursor {
  private static final int PAGE_ROWS_MAX = 4_096;

  private final KvView view;
  private final KeyRange range;
  private final int pageRows;
  private final boolean values;
  private Iterator<Row> page = Collections.emptyIterator();
  private @Nullable Key resumeAt;

  /** {@code expected}: how many rows the caller will probably take. */
  RowCursor(KvView view, KeyRange range, long expected, boolean values) {
    this.view = view;
    this.range = range;
    this.pageRows = Math.clamp(expected, 1, PAGE_ROWS_MAX);
    this.values = values;
    this.resumeAt = range.start();
  }

  /** For all rows of the range. */
  RowCursor(KvView view, KeyRange range, boolean values) {
    this(view, range, PAGE_ROWS_MAX, values);
  }

  /** Null after the last row. */
  @Nullable Row next() {
    while (!page.hasNext()) {
      Key from = resumeAt;
      if (from == null || !range.contains(from)) {
        return null;
      }
      if (EtcdKeys.isOneKey(range)) {
        resumeAt = null;
        Version version = view.get(from);
        return version == null ? null : new Row(from, version);
      }
      ScanPage next = view.scan(new KeyRange(from, range.end()), pageRows, values);
      page = next.rows().iterator();
      resumeAt = next.resumeAt();
    }
    return page.next();
  }
}
