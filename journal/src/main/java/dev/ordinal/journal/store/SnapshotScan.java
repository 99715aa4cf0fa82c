package dev.ordinal.journal.store;

import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A merging iterator over a range as of an order ID. It merges the dirty keys, one cursor over the
 * superseded versions of each later generation, and the newest versions. For each key, the first of
 * these sources that has the version wins. A scan never waits for a checkpoint.
 */
final class SnapshotScan implements AutoCloseable {
  /** The number of rows to skip one by one before a seek is cheaper. */
  private static final int STEPS = 8;

  private final VersionReader reader;
  private final JournalReader journal;
  private final Generations kept;
  private final long order;
  private final Newest newest;
  private final WriteBuffer unsaved;
  private final KeyRange range;
  private final List<Superseded> ended = new ArrayList<>();

  /** The next key of {@link #unsaved}; null: there is none. */
  private @Nullable Key changed;

  /** What to read. See {@link PageLimit} for {@code isBulk}. */
  record Query(KeyRange range, long order, boolean isBulk) {}

  SnapshotScan(
      StateDatabase database,
      VersionReader reader,
      Supplier<Generations> generations,
      WriteBuffer unsaved,
      Query query) {
    this.range = query.range();
    this.reader = reader;
    this.journal = new JournalReader(database);
    this.order = query.order();
    this.unsaved = unsaved;
    this.changed = unsaved.first(range.start(), range);
    // Open this cursor first: the generations listed afterwards have all that it superseded.
    this.newest = new Newest(database, query);
    this.kept = generations.get();
    try {
      newest.begin(range.start());
      if (order < kept.writtenThrough()) {
        for (Generation generation : kept.after(order)) {
          Superseded each = new Superseded(database, range, generation);
          ended.add(each);
          each.begin(range.start());
        }
      }
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** The rows up to {@code limit}. */
  ScanPage page(PageLimit limit) {
    List<Row> rows = new ArrayList<>();
    long bytes = 0;
    for (Row row = next(); row != null; row = next()) {
      rows.add(row);
      bytes += row.key().length() + PageLimit.bytesOf(row.version().state());
      if (rows.size() == limit.rowsMax() || bytes >= limit.bytesMax()) {
        return new ScanPage(rows, row.key().successor());
      }
    }
    return new ScanPage(rows, null);
  }

  /** The next existing key; null: there is none. */
  private @Nullable Row next() {
    for (Key key = least(); key != null; key = least()) {
      Version version = take(key);
      if (version != null && version.state().exists()) {
        return new Row(key, version);
      }
    }
    return null;
  }

  private @Nullable Key least() {
    Key least = WriteBuffer.lesser(changed, newest.key);
    for (Superseded each : ended) {
      least = WriteBuffer.lesser(least, each.key);
    }
    return least;
  }

  /** Returns the version of {@code key}, and advances all cursors that are at this key. */
  private @Nullable Version take(Key key) {
    Version found = null;
    if (Objects.equals(key, changed)) {
      found = reader.changed(unsaved, key, order, journal);
      changed = unsaved.first(key.successor(), range);
    }
    boolean isKnown = found != null;
    for (Superseded each : ended) {
      if (Objects.equals(key, each.key)) {
        if (!isKnown) {
          found = reader.superseded(key, order, each.rows.value(), journal);
          isKnown = true;
        }
        each.advance();
      }
    }
    if (Objects.equals(key, newest.key)) {
      if (!isKnown) {
        byte[] row = newest.rows.value();
        found = StateBytes.orderOfNewest(row) <= order ? StateBytes.newest(row) : null;
      }
      newest.advance();
    }
    return found != null ? found : reader.inFormat4(key, order, kept);
  }

  @Override
  public void close() {
    ended.forEach(each -> each.rows.close());
    newest.rows.close();
  }

  /** A cursor over the newest versions. */
  private static final class Newest {
    private final StateDatabase.Cursor rows;

    /** Null: it is at the end. */
    private @Nullable Key key;

    private Newest(StateDatabase database, Query query) {
      Key end = query.range().end();
      byte[] bound = end == null ? null : end.bytes();
      rows =
          query.isBulk()
              ? database.bulkCursor(StateFamily.NEWEST, bound)
              : database.cursor(StateFamily.NEWEST, bound);
    }

    void begin(Key first) {
      stand(rows.seek(first.bytes()));
    }

    void advance() {
      stand(rows.next());
    }

    private void stand(boolean here) {
      key = here ? Key.wrap(rows.row()) : null;
    }
  }

  /** A cursor over one generation, at each key's first version superseded after the order ID. */
  private final class Superseded {
    private final long generation;
    private final StateDatabase.Cursor rows;
    private @Nullable Key key;

    private Superseded(StateDatabase database, KeyRange range, Generation from) {
      generation = from.first();
      Key end = range.end();
      rows =
          database.cursor(
              StateFamily.SUPERSEDED,
              end == null ? SupersededRow.end(generation) : SupersededRow.start(generation, end));
    }

    void begin(Key first) {
      stand(rows.seek(SupersededRow.start(generation, first)));
    }

    void advance() {
      byte[] left = rows.row();
      boolean here = rows.next();
      for (int step = 0; here && SupersededRow.sameKey(rows.row(), left); step++) {
        here =
            step < STEPS
                ? rows.next()
                : rows.seek(SupersededRow.key(generation, SupersededRow.keyOf(left), -1));
      }
      stand(here);
    }

    /** Advances to the next version that was superseded after the order ID. */
    private void stand(boolean here) {
      boolean more = here;
      int steps = 0;
      while (more && SupersededRow.endOf(rows.row()) <= order) {
        more =
            ++steps % STEPS != 0
                ? rows.next()
                : rows.seek(
                    SupersededRow.key(generation, SupersededRow.keyOf(rows.row()), order + 1));
      }
      key = more ? SupersededRow.keyOf(rows.row()) : null;
    }
  }
}
