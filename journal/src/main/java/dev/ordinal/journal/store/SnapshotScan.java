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
 * The keys of a range in ascending order, each with what it held at an order ID. Merges the newest
 * versions with those that ended later than that, one cursor for each generation; of a key the
 * oldest generation that knows it is right. Keys that changed since the last checkpoint come from
 * memory, so a scan never waits for one.
 */
final class SnapshotScan implements AutoCloseable {
  /** Rows that are stepped over before it is worth to seek. */
  private static final int STEPS = 8;

  private final VersionReader reader;
  private final JournalReader journal;
  private final Generations kept;
  private final long order;
  private final Newest newest;
  private final WriteBuffer unsaved;
  private final KeyRange range;
  private final List<Ended> ended = new ArrayList<>();

  /** The next key of {@link #unsaved}; null: there is none. */
  private @Nullable Key changed;

  SnapshotScan(
      StateDatabase database,
      VersionReader reader,
      Supplier<Generations> generations,
      WriteBuffer unsaved,
      KeyRange range,
      long order) {
    this.reader = reader;
    this.journal = new JournalReader(database);
    this.order = order;
    this.unsaved = unsaved;
    this.range = range;
    this.changed = unsaved.first(range.start(), range);
    // Whatever is too new here, a generation of later on has what it superseded.
    this.newest = new Newest(database, range);
    this.kept = generations.get();
    try {
      newest.begin(range.start());
      if (order < kept.writtenThrough()) {
        for (Generation generation : kept.after(order)) {
          Ended each = new Ended(database, range, generation);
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
    for (Ended each : ended) {
      least = WriteBuffer.lesser(least, each.key);
    }
    return least;
  }

  /** What {@code key} held; moves on all that stand at it. */
  private @Nullable Version take(Key key) {
    Version found = null;
    if (Objects.equals(key, changed)) {
      found = reader.changed(unsaved, key, order, journal);
      changed = unsaved.first(key.successor(), range);
    }
    boolean isKnown = found != null;
    for (Ended each : ended) {
      if (Objects.equals(key, each.key)) {
        if (!isKnown) {
          found = reader.superseded(key, order, each.rows.value(), journal);
          isKnown = true;
        }
        each.moveOn();
      }
    }
    if (Objects.equals(key, newest.key)) {
      if (!isKnown) {
        byte[] row = newest.rows.value();
        found = StateBytes.orderOfNewest(row) <= order ? StateBytes.newest(row) : null;
      }
      newest.moveOn();
    }
    return found != null ? found : reader.former(key, order, kept);
  }

  @Override
  public void close() {
    ended.forEach(each -> each.rows.close());
    newest.rows.close();
  }

  /** Stands at the newest version of a key. */
  private static final class Newest {
    private final StateDatabase.Cursor rows;

    /** Null: it is at the end. */
    private @Nullable Key key;

    private Newest(StateDatabase database, KeyRange range) {
      Key end = range.end();
      rows = database.cursor(StateFamily.NEWEST, end == null ? null : end.bytes());
    }

    void begin(Key first) {
      stand(rows.seek(first.bytes()));
    }

    void moveOn() {
      stand(rows.next());
    }

    private void stand(boolean here) {
      key = here ? Key.wrap(rows.row()) : null;
    }
  }

  /** Stands at the first version of a key that ended after the order ID, in one generation. */
  private final class Ended {
    private final long generation;
    private final StateDatabase.Cursor rows;
    private @Nullable Key key;

    private Ended(StateDatabase database, KeyRange range, Generation from) {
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

    void moveOn() {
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

    /** Goes from here to the next version that ended late enough. */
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
