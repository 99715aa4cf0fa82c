package dev.ordinal.server.etcd.kv;

import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.store.KeyPage;
import dev.ordinal.journal.store.ScanPage;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Value;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Reads a range page by page, and holds nothing in between. A page may be empty. */
final class RowPages implements Iterator<List<RowPages.SizedRow>> {
  private static final int PAGE_ROWS_MAX = 4_096;
  private static final KeyState NO_VALUE = new KeyState.Stored(Value.of(""));

  private final KvView view;
  private final KeyRange range;
  private final int pageRows;
  private final boolean values;
  private @Nullable Key resumeAt;

  /** A row, and the length of its value even if that was not read. */
  record SizedRow(Row row, int valueBytes) {
    private static SizedRow of(Row row) {
      return new SizedRow(row, EtcdKeys.valueOf(row.version().state()).length());
    }

    private static SizedRow of(Key key, VersionHeader header) {

      return new SizedRow(
          new Row(key, new Version(header.order(), NO_VALUE, header.age(), header.lease())),
          header.omitsValue() ? header.valueBytes() : EtcdKeys.valueOf(header.state()).length());
    }
  }

  /** {@code expected}: how many rows the caller will probably take. */
  RowPages(KvView view, KeyRange range, long expected, boolean values) {
    this.view = view;
    this.range = range;
    this.pageRows = Math.clamp(expected, 1, PAGE_ROWS_MAX);
    this.values = values;
    this.resumeAt = range.start();
  }

  /** For all rows of the range. */
  RowPages(KvView view, KeyRange range, boolean values) {
    this(view, range, PAGE_ROWS_MAX, values);
  }

  /** The remaining rows one by one. */
  Iterator<SizedRow> rows() {
    return Iterators.concat(Iterators.transform(this, List::iterator));
  }

  @Override
  public boolean hasNext() {
    return resumeAt != null && range.contains(resumeAt);
  }

  @Override
  public List<SizedRow> next() {
    Key from = Objects.requireNonNull(resumeAt);
    if (EtcdKeys.isOneKey(range)) {
      resumeAt = null;
      Version version = view.get(from);
      if (version == null) {
        return List.of();
      }
      return List.of(
          values
              ? SizedRow.of(new Row(from, version))
              : SizedRow.of(from, VersionHeader.of(version)));
    }
    KeyRange rest = new KeyRange(from, range.end());
    if (values) {
      ScanPage page = view.scan(rest, pageRows);
      resumeAt = page.resumeAt();
      return Lists.transform(page.rows(), SizedRow::of);
    }
    KeyPage page = view.scanKeys(rest, pageRows);
    resumeAt = page.resumeAt();
    return Lists.transform(page.entries(), each -> SizedRow.of(each.key(), each.header()));
  }
}
