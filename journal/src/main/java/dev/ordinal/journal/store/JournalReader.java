package dev.ordinal.journal.store;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Reads records from the database. {@link #written} caches a record, and is not thread-safe. */
final class JournalReader {
  /** A read returns fewer records than requested once it has reached this size. */
  private static final long BYTES_MAX = 4L << 20;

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
      while (more && found.size() < countMax && bytes < BYTES_MAX) {
        byte[] value = rows.value();
        found.addAll(JournalRows.after(order, countMax - found.size(), rows.row(), value));
        bytes += value.length;
        more = rows.next();
      }
    }
    return found;
  }

  /** The version of {@code key} that {@code order} wrote; null if its record was collected. */
  @Nullable Version written(Key key, long order) {
    if (last == null || last.order() != order) {
      List<JournalRecord> found = after(order - 1, 1);
      last = found.isEmpty() ? null : found.getFirst();
    }
    return last == null || last.order() != order ? null : written(key, last);
  }

  /** The version of {@code key} that the record {@code by} wrote. */
  static Version written(Key key, JournalRecord by) {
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
