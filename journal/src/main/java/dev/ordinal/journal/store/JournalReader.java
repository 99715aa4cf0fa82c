package dev.ordinal.journal.store;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.RecordSize;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads records from the database. {@link #written} caches its last read, and is not thread-safe.
 */
final class JournalReader {
  /** A read returns fewer records than requested once it has reached this size. */
  static final long BYTES_MAX = 4L << 20;

  private final StateDatabase database;
  private @Nullable JournalRecord last;

  JournalReader(StateDatabase database) {
    this.database = database;
  }

  /** Up to {@code countMax} records after {@code order}, ascending; the first may be missing. */
  List<JournalRecord> after(long order, int countMax) {
    List<JournalRecord> found = new ArrayList<>();
    long bytes = 0;
    byte[] first = JournalRows.key(order + 1);
    try (StateDatabase.Cursor rows = database.cursor(StateFamily.JOURNAL, null)) {
      boolean more = rows.seekBack(first) || rows.seek(first);
      while (more && bytes < BYTES_MAX) {
        byte[] key = rows.row();
        byte[] value = rows.value();
        int parts = JournalRows.order(key) > order ? JournalRows.furtherParts(value) : 0;
        List<JournalRecord> whole = parts > 0 ? joined(rows, parts) : List.of();
        if (parts > 0 && whole.isEmpty()) {
          // It is being dropped, so it counts as missing.
          return found.isEmpty() ? after(JournalRows.order(key), countMax) : found;
        }
        if (parts > 0) {
          found.addAll(whole);
          bytes += RecordSize.of(List.of(), whole.getFirst().effects());
        } else if (!JournalRows.isFurtherPart(key)) {
          found.addAll(JournalRows.after(order, countMax - found.size(), key, value));
          bytes += value.length;
        }
        more = found.size() < countMax && rows.next();
      }
    }
    return found;
  }

  /** Passes on the records after {@code after} through {@code through}, those of a row together. */
  void forEachRow(long after, long through, Consumer<List<JournalRecord>> visitor) {
    try (StateDatabase.Cursor rows = database.bulkCursor(StateFamily.JOURNAL, null)) {
      boolean isHere = rows.seek(JournalRows.key(after + 1));
      for (long order = after; order < through; isHere = rows.next()) {
        if (!isHere || !Arrays.equals(rows.row(), JournalRows.key(order + 1))) {
          throw missing(order + 1);
        }
        byte[] value = rows.value();
        int parts = JournalRows.furtherParts(value);
        List<JournalRecord> records =
            parts > 0
                ? joined(rows, parts)
                : JournalRows.after(order, Integer.MAX_VALUE, rows.row(), value);
        if (records.isEmpty()) {
          throw missing(order + 1);
        }
        visitor.accept(records);
        order += records.size();
      }
    }
  }

  /** Reads a split record, and leaves the cursor at its last part. Empty if a part is missing. */
  private static List<JournalRecord> joined(StateDatabase.Cursor rows, int furtherParts) {
    JournalRecord first = part(rows);
    List<Effect> effects = new ArrayList<>(first.effects());
    for (int i = 0; i < furtherParts; i++) {
      if (!rows.next() || JournalRows.order(rows.row()) != first.order()) {
        return List.of();
      }
      effects.addAll(part(rows).effects());
    }
    return List.of(JournalRows.with(first, effects));
  }

  private static JournalRecord part(StateDatabase.Cursor rows) {
    return JournalRows.after(0, 1, rows.row(), rows.value()).getFirst();
  }

  /** The version of {@code key} that {@code order} wrote; null if its record was collected. */
  @Nullable Version written(Key key, long order) {
    if (last == null || last.order() != order || side(key, last) != 0) {
      last = partWith(key, order);
    }
    return last == null || last.order() != order ? null : written(key, last);
  }

  /** The record, or of a split one only the part with {@code key}; null if a row is missing. */
  private @Nullable JournalRecord partWith(Key key, long order) {
    byte[] first = database.get(StateFamily.JOURNAL, JournalRows.key(order));
    int high = first == null ? 0 : JournalRows.furtherParts(first);
    if (high == 0) {
      List<JournalRecord> found = after(order - 1, 1);
      return found.isEmpty() ? null : found.getFirst();
    }
    for (int low = 0; ; ) {
      int middle = (low + high) >>> 1;
      byte[] row = middle == 0 ? JournalRows.key(order) : JournalRows.partKey(order, middle);
      byte[] value = database.get(StateFamily.JOURNAL, row);
      if (value == null) {
        return null;
      }
      JournalRecord part = JournalRows.after(0, 1, row, value).getFirst();
      int side = side(key, part);
      low = side > 0 ? middle + 1 : low;
      high = side < 0 ? middle - 1 : high;
      if (side == 0 || low > high) {
        return part;
      }
    }
  }

  /**
   * Whether {@code key} sorts before the keys of {@code part} (-1), among them (0) or after (1).
   */
  private static int side(Key key, JournalRecord part) {
    List<Effect> effects = part.effects();
    if (effects.isEmpty() || key.compareTo(effects.getFirst().key()) < 0) {
      return -1;
    }
    return key.compareTo(effects.getLast().key()) > 0 ? 1 : 0;
  }

  /** The version of {@code key} that the record {@code by} wrote. */
  private static Version written(Key key, JournalRecord by) {
    long order = by.order();
    List<Effect> effects = by.effects();
    int low = 0;
    int high = effects.size() - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      int compared = effects.get(middle).key().compareTo(key);
      if (compared == 0) {
        return effects.get(middle).version(order);
      }
      low = compared < 0 ? middle + 1 : low;
      high = compared < 0 ? high : middle - 1;
    }
    throw StorageFailure.unreadable(
        "the journal", "order ID %d did not write %s".formatted(order, key));
  }

  static StorageFailure missing(long order) {
    return StorageFailure.unreadable("the journal", "order ID %d is missing".formatted(order));
  }
}
