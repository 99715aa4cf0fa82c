package dev.ordinal.journal.store;

import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Answers reads of keys and ranges, on any thread. A read first finds the row of each version, and
 * then follows it to the value if that is wanted.
 */
final class KeyReader {
  private final StateDatabase database;
  private final StateWriter writer;
  private final VersionIndex index;
  private final ValueCache cache;
  private final VersionReader versions;

  KeyReader(StateDatabase database, StateWriter writer, VersionIndex index, ValueCache cache) {
    this.database = database;
    this.writer = writer;
    this.index = index;
    this.cache = cache;
    this.versions = new VersionReader(database, writer::generations);
  }

  /** The row of {@code key} at {@code order} without asking the index; null: there is none. */
  byte @Nullable [] row(Key key, long order) {
    byte[] dirty = writer.unsaved().at(key, order);
    return dirty != null ? dirty : versions.at(key, order);
  }

  /** The same, but from the index if possible. The row may then lack its value. */
  byte @Nullable [] indexedRow(Key key, long order) {
    byte[] known = rowInMemory(key, order);
    return known != null ? known : versions.at(key, order);
  }

  /** See {@link StateStore#get}. */
  @Nullable Version get(Key key, long wanted) {
    long order = applied(wanted);
    byte[] row = indexedRow(key, order);
    if (row == null || !StateBytes.exists(row)) {
      return null;
    }
    try (Read read = new Read(order, false)) {
      return read.version(key, row);
    }
  }

  /** See {@link StateStore#isInMemory}. */
  boolean isInMemory(Key key, long order) {
    byte[] row = rowInMemory(key, order);
    if (row == null || !StateBytes.exists(row)) {
      return false;
    }
    return !ReferenceBytes.isReference(row)
        || inMemory(key, row, ReferenceBytes.decode(row)) != null
        || writer.unsaved().record(StateBytes.order(row)) != null;
  }

  /** The row of {@code key} at {@code order}; null if only the database knows it. */
  private byte @Nullable [] rowInMemory(Key key, long order) {
    byte[] dirty = writer.unsaved().at(key, order);
    if (dirty != null) {
      return dirty;
    }
    byte[] indexed = index.find(key);
    return indexed != null && StateBytes.exists(indexed) && StateBytes.order(indexed) <= order
        ? indexed
        : null;
  }

  private @Nullable Value inMemory(Key key, byte[] row, ReferenceBytes.Reference reference) {
    Value copy = reference.copyIn(row);
    return copy != null ? copy : cache.find(key, reference.header().order());
  }

  /** Keeps a read from seeing a slot that is half applied. */
  private long applied(long order) {
    return Math.min(order, writer.head().order().order());
  }

  /** See {@link StateStore#scan}. */
  ScanPage scan(KeyRange range, long wanted, PageLimit limit) {
    long order = applied(wanted);
    long bytes = 0;
    try (SnapshotScan scan = open(range, order, limit.isBulk());
        Read read = new Read(order, limit.isBulk())) {
      for (Key key = scan.next(); key != null; key = scan.next()) {
        bytes += key.length() + read.add(key, scan.row());
        if (read.size() == limit.rowsMax() || bytes >= limit.bytesMax()) {
          return new ScanPage(read.rows(), key.successor());
        }
      }
      return new ScanPage(read.rows(), null);
    }
  }

  /** See {@link StateStore#scanKeys}. */
  KeyPage scanKeys(KeyRange range, long order, int rowsMax) {
    if (rowsMax < 1) {
      throw new IllegalArgumentException("a page must allow at least 1 row, was " + rowsMax);
    }
    List<KeyPage.Entry> entries = new ArrayList<>();
    try (SnapshotScan scan = open(range, applied(order), false)) {
      for (Key key = scan.next(); key != null; key = scan.next()) {
        entries.add(new KeyPage.Entry(key, Objects.requireNonNull(StateBytes.header(scan.row()))));
        if (entries.size() == rowsMax) {
          return new KeyPage(entries, key.successor());
        }
      }
    }
    return new KeyPage(entries, null);
  }

  /** See {@link StateStore#count}. */
  long count(KeyRange range, long order) {
    long count = 0;
    try (SnapshotScan scan = open(range, applied(order), false)) {
      while (scan.next() != null) {
        count++;
      }
    }
    return count;
  }

  private SnapshotScan open(KeyRange range, long order, boolean isBulk) {
    return versions.scan(writer.unsaved(), new SnapshotScan.Query(range, order, isBulk));
  }

  /** A row of a page whose value must still be loaded. */
  private record Unloaded(int position, Key key, ReferenceBytes.Reference reference) {}

  /** Gives the rows of one snapshot their values. */
  private final class Read implements AutoCloseable {
    private final long order;
    private final boolean isBulk;
    private final ValueReader values;
    private final List<@Nullable Row> page = new ArrayList<>();
    private final List<Unloaded> unloaded = new ArrayList<>();

    Read(long order, boolean isBulk) {
      this.order = order;
      this.isBulk = isBulk;
      this.values = new ValueReader(database, writer.unsaved(), writer::layout, isBulk);
    }

    Version version(Key key, byte[] row) {
      if (!ReferenceBytes.isReference(row)) {
        return StateBytes.version(row);
      }
      ReferenceBytes.Reference reference = ReferenceBytes.decode(row);
      Value value = reference.copyIn(row);
      if (value != null) {
        // After the next checkpoint the index answers, and it has no copy.
        cache.add(key, reference.header().order(), value);
      } else {
        value = cache.find(key, reference.header().order());
      }
      return reference.with(value != null ? value : load(key, reference));
    }

    /** Adds a row to the page, and returns the bytes of its state. */
    long add(Key key, byte[] row) {
      if (!ReferenceBytes.isReference(row)) {
        Version version = StateBytes.version(row);
        page.add(new Row(key, version));
        return PageLimit.bytesOf(version.state());
      }
      ReferenceBytes.Reference reference = ReferenceBytes.decode(row);
      Value value = inMemory(key, row, reference);
      if (value == null) {
        unloaded.add(new Unloaded(page.size(), key, reference));
      }
      page.add(value == null ? null : new Row(key, reference.with(value)));
      return reference.header().valueBytes() + PageLimit.bytesOf(reference.header().state());
    }

    int size() {
      return page.size();
    }

    /** The page. Its values are loaded as they are stored: moved ones by key, others by age. */
    List<Row> rows() {
      long moved = writer.layout().movedThrough();
      unloaded.sort(
          Comparator.comparingLong(each -> Math.max(moved, each.reference().header().order())));
      for (Unloaded each : unloaded) {
        Version version = each.reference().with(load(each.key(), each.reference()));
        page.set(each.position(), new Row(each.key(), version));
      }
      return page.stream().map(Objects::requireNonNull).toList();
    }

    private Value load(Key key, ReferenceBytes.Reference reference) {
      VersionHeader header = reference.header();
      Value value = writer.layout().isReferable(header.order()) ? null : inRow(key, header.order());
      value = value != null ? value : values.find(key, reference);
      if (value == null || value.length() != header.valueBytes()) {
        String reason = "%s lacks its value of order ID %d".formatted(key, header.order());
        throw versions.lost(order, StorageFailure.unreadable("the state", reason));
      }
      if (!isBulk) {
        cache.add(key, header.order(), value);
      }
      return value;
    }

    /** The index has references even to values that are stored only in their rows. */
    private @Nullable Value inRow(Key key, long written) {
      byte[] row = row(key, order);
      return row != null
              && StateBytes.order(row) == written
              && !ReferenceBytes.isReference(row) // The format may have risen meanwhile.
              && StateBytes.version(row).state() instanceof KeyState.Stored(Value value, _)
          ? value
          : null;
    }

    @Override
    public void close() {
      values.close();
    }
  }
}
