package dev.ordinal.journal.store;

import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Lists the holders of a pool in the newest state, for any thread. It merges the candidates of the
 * {@link HolderIndex} with those of the dirty keys, and checks each against its row. While the
 * index is being built, every saved key of the range is a candidate. So no answer depends on it.
 */
final class HolderReader {
  private final StateDatabase database;
  private final StateWriter writer;
  private final KeyReader reader;

  HolderReader(StateDatabase database, StateWriter writer, KeyReader reader) {
    this.database = database;
    this.writer = writer;
    this.reader = reader;
  }

  /**
   * Validation may ask many times in one slot, so it pays for completing the index only once. That
   * is rare, because the leader holds such transactions back while its own index is incomplete.
   */
  List<Key> keys(Key pool, KeyRange range, int max) {
    writer.buildHolderIndex(Integer.MAX_VALUE);
    List<Key> keys = new ArrayList<>();
    try (Scan scan = open(pool, range)) {
      while (keys.size() < max) {
        Key key = scan.next();
        if (key == null) {
          break;
        }
        keys.add(key);
      }
    }
    return keys;
  }

  HolderPage page(Key pool, KeyRange range, PageLimit limit) {
    List<Row> rows = new ArrayList<>();
    long bytes = 0;
    try (Scan scan = open(pool, range)) {
      for (Key key = scan.next(); key != null; key = scan.next()) {
        // It is missing only if garbage collection has passed the read, which the caller checks.
        Version version = reader.get(key, scan.order);
        if (version != null) {
          rows.add(new Row(key, version));
          bytes += key.length() + PageLimit.bytesOf(version.state());
        }
        if (rows.size() == limit.rowsMax() || bytes >= limit.bytesMax()) {
          return new HolderPage(scan.order, new ScanPage(rows, key.successor()));
        }
      }
      return new HolderPage(scan.order, new ScanPage(rows, null));
    }
  }

  /** A checkpoint that begins meanwhile could remove entries that the scan needs. */
  private Scan open(Key pool, KeyRange range) {
    while (true) {
      Scan scan = new Scan(pool, range);
      if (scan.unsaved.keys().equals(writer.unsaved().keys())) {
        return scan;
      }
      scan.close();
    }
  }

  private final class Scan implements AutoCloseable {
    private final WriteBuffer unsaved = writer.unsaved();
    private final long order = writer.head().order().order();
    private final boolean isIndexed = writer.holderIndex().isComplete();
    private final Key pool;
    private final List<DirtyKeys.Cursor> dirty;
    private final StateDatabase.Cursor saved;

    /** Where {@link #saved} has to seek; null once it has. */
    private byte @Nullable [] start;

    /** The candidate at which {@link #saved} stands; null at its end. */
    private @Nullable Key savedKey;

    private long formerHolders;

    Scan(Key pool, KeyRange range) {
      this.pool = pool;
      dirty =
          List.of(unsaved.keys().holding(pool, range), unsaved.sealedKeys().holding(pool, range));
      Key end = range.end();
      if (isIndexed) {
        start = HolderIndex.entry(pool, range.start());
        byte[] bound = end == null ? HolderIndex.end(pool) : HolderIndex.entry(pool, end);
        saved = database.cursor(StateFamily.HOLDERS, bound);
      } else {
        start = range.start().bytes();
        saved = database.cursor(StateFamily.NEWEST, end == null ? null : end.bytes());
      }
    }

    /** The next holder; null at the end. */
    @Nullable Key next() {
      if (start != null) {
        savedKey = candidate(saved.seek(start));
        start = null;
      }
      for (Key key = leastCandidate(); key != null; key = leastCandidate()) {
        advanceBeyond(key);
        byte[] row = reader.indexedRow(key, order);
        if (row != null && HolderIndex.poolsOf(row).contains(pool)) {
          return key;
        }
        unsaved.keys().countSkipped();
        formerHolders += isIndexed ? 1 : 0;
      }
      return null;
    }

    private @Nullable Key leastCandidate() {
      Key least = savedKey;
      for (DirtyKeys.Cursor cursor : dirty) {
        Key key = cursor.key();
        if (key != null && (least == null || key.compareTo(least) < 0)) {
          least = key;
        }
      }
      return least;
    }

    private void advanceBeyond(Key key) {
      if (Objects.equals(key, savedKey)) {
        savedKey = candidate(saved.next());
      }
      for (DirtyKeys.Cursor cursor : dirty) {
        while (Objects.equals(key, cursor.key())) {
          cursor.advance();
        }
      }
    }

    private @Nullable Key candidate(boolean exists) {
      if (!exists) {
        return null;
      }
      return isIndexed ? HolderIndex.holderIn(saved.row(), pool) : Key.wrap(saved.row());
    }

    @Override
    public void close() {
      unsaved.keys().countFormerHolders(formerHolders);
      saved.close();
    }
  }
}
