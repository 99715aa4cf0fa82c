package dev.ordinal.server.etcd.kv;

import com.google.common.collect.Iterators;
import com.google.common.collect.Lists;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.server.etcd.kv.RowPages.SizedRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.PriorityQueue;

/** Answers one range read from a view. */
final class RangeRead {
  private final KvView view;
  private final KeyRange keys;
  private final RangeOptions options;
  private final AnswerSize size;
  private final long limit;
  private final boolean values;
  private long count;
  private boolean more;

  private RangeRead(KvView view, KeyRange keys, RangeOptions options, AnswerSize size) {
    this.view = view;
    this.keys = keys;
    this.options = options;
    this.size = size;
    this.limit = options.limit() > 0 ? options.limit() : Long.MAX_VALUE;
    this.values = options.detail() == RangeOptions.Detail.VALUES;
  }

  /** {@code revision} is that of the response header, also for a read of the past. */
  static KvResult.Rows of(
      KvView view, KeyRange keys, RangeOptions options, long revision, AnswerSize size) {
    RangeRead read = new RangeRead(view, keys, options, size);
    RowSource rows = RowSource.NONE;
    if (options.detail() == RangeOptions.Detail.COUNT) {
      read.countOnly();
    } else {
      rows = options.isInKeyOrder() ? read.first() : read.best();
    }
    return new KvResult.Rows(revision, rows, read.more, read.count, !read.values);
  }

  private void countOnly() {
    if (EtcdKeys.isOneKey(keys)) {
      count = view.get(keys.start()) == null ? 0 : 1;
    } else {
      count = view.count(keys);
    }
  }

  /** Reads up to the limit, and only counts the rest. */
  private RowSource first() {
    long expected = options.hasFilter() ? Long.MAX_VALUE : limit;
    Iterator<SizedRow> found = new RowPages(view, keys, expected, values && !size.defers()).rows();
    List<Row> held = new ArrayList<>();
    long taken = 0;
    long deferredBytes = 0;
    Key last = keys.start();
    while (taken < limit && found.hasNext()) {
      SizedRow next = found.next();
      count++;
      if (!admits(next)) {
        continue;
      }
      taken++;
      last = next.row().key();
      if (size.defers()) {
        deferredBytes += measure(next);
      } else {
        size.hold(next.row());
        held.add(next.row());
      }
    }
    if (taken == limit && !EtcdKeys.isOneKey(keys)) {
      countRest(found, last);
    }
    return deferredBytes == 0
        ? new RowSource.Held(held)
        : new RowSource.Deferred(deferredBytes, pagesThrough(last));
  }

  private void countRest(Iterator<SizedRow> rest, Key last) {
    if (options.hasFilter()) {
      rest.forEachRemaining(each -> {
        count++;
        more |= admits(each);
      });
    } else {
      count += view.countAfter(keys, last, count);
      more = count > limit;
    }
  }

  private Iterable<List<Row>> pagesThrough(Key last) {
    KeyRange range = new KeyRange(keys.start(), last.successor());
    return () ->
        Iterators.transform(
            new RowPages(view, range, values),
            page -> page.stream().filter(this::admits).map(SizedRow::row).toList());
  }

  /** Reads the whole range, and keeps the best rows so far in a heap. */
  private RowSource best() {
    Comparator<SizedRow> order = Comparator.comparing(SizedRow::row, options.order());
    PriorityQueue<SizedRow> worstFirst = new PriorityQueue<>(order.reversed());
    boolean readsValues =
        options.sortBy() == RangeOptions.SortBy.VALUE || (values && !size.defers());
    for (var found = new RowPages(view, keys, readsValues).rows(); found.hasNext(); count++) {
      SizedRow next = found.next();
      if (admits(next)) {
        worstFirst.add(next);
        size.hold(next.row());
      }
      if (worstFirst.size() > limit) {
        size.release(worstFirst.remove().row());
        more = true;
      }
    }
    List<SizedRow> sorted = worstFirst.stream().sorted(order).toList();
    return size.defers() && !sorted.isEmpty()
        ? deferred(sorted, values && !readsValues)
        : new RowSource.Held(Lists.transform(sorted, SizedRow::row));
  }

  private RowSource deferred(List<SizedRow> sorted, boolean lacksValues) {
    List<List<Row>> pages = new ArrayList<>();
    long bytes = 0;
    long pageEnd = 0;
    for (SizedRow each : sorted) {
      if (bytes >= pageEnd) {
        pages.add(new ArrayList<>());
        pageEnd = bytes + KvView.PAGE_BYTES;
      }
      pages.getLast().add(each.row());
      bytes += measure(each);
    }
    return new RowSource.Deferred(
        bytes, lacksValues ? Lists.transform(pages, this::withValues) : pages);
  }

  private List<Row> withValues(List<Row> page) {
    return page.stream()
        .map(row -> new Row(row.key(), Objects.requireNonNull(view.get(row.key()))))
        .toList();
  }

  private boolean admits(SizedRow found) {
    return options.admits(found.row().version());
  }

  private long measure(SizedRow found) {
    return size.measure(found.row(), values ? found.valueBytes() : 0);
  }
}
