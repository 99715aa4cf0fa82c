package dev.ordinal.journal.store;

import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds versions of keys in the database. It first looks up the newest version. If that is too new
 * or missing, it searches the generations, oldest first, for the first version that was superseded
 * after the requested order ID.
 *
 * <p>A checkpoint writes a version as superseded before it overwrites it as the newest. So a reader
 * that looks up the newest first cannot miss it.
 */
final class VersionReader {
  private final StateDatabase database;
  private final Supplier<Generations> generations;

  VersionReader(StateDatabase database, Supplier<Generations> generations) {
    this.database = database;
    this.generations = generations;
  }

  /** Looks {@code key} up among the dirty keys. Null: the database must be asked. */
  @Nullable Version changed(WriteBuffer unsaved, Key key, long order, JournalReader journal) {
    return unsaved.at(
        key,
        order,
        at -> {
          JournalRecord by = unsaved.record(at);
          return by != null ? JournalReader.written(key, by) : written(key, at, order, journal);
        });
  }

  /** The newest version of {@code key}; null: there is none. */
  @Nullable Version newest(Key key) {
    byte[] row = database.get(StateFamily.NEWEST, key.bytes());
    return row == null ? null : StateBytes.newest(row);
  }

  /**
   * The version of {@code key} at {@code order}. The caller has already looked up {@code newest}.
   */
  @Nullable Version at(Key key, long order, @Nullable Version newest) {
    if (newest != null && newest.order() <= order) {
      return newest;
    }
    Generations kept = generations.get();
    if (order >= kept.writtenThrough()) {
      return null;
    }
    try (StateDatabase.Cursor rows = database.cursor(StateFamily.SUPERSEDED, null)) {
      for (Generation generation : kept.after(order)) {
        byte[] wanted = SupersededRow.key(generation.first(), key, order + 1);
        if (rows.seek(wanted) && SupersededRow.sameKey(rows.row(), wanted)) {
          Version ended = superseded(key, order, rows.value(), new JournalReader(database));
          return ended != null ? ended : inFormat4(key, order, kept);
        }
      }
    }
    return inFormat4(key, order, kept);
  }

  /**
   * The version at {@code order} in a row of {@link StateFamily#SUPERSEDED}; null: all are later.
   */
  @Nullable Version superseded(Key key, long order, byte[] value, JournalReader journal) {
    return SupersededRow.at(order, value, at -> written(key, at, order, journal));
  }

  /**
   * The version of {@code key} that order ID {@code at} wrote, for a read at {@code order}.
   *
   * @throws NotRetained if the version was garbage collected during the read
   */
  Version written(Key key, long at, long order, JournalReader journal) {
    Version version = journal.written(key, at);
    if (version == null) {
      Generations kept = generations.get();
      if (at <= kept.collectedThrough()) {
        throw new NotRetained(order, kept.collectedThrough(), kept.writtenThrough());
      }
      throw JournalReader.missing(at);
    }
    return version;
  }

  /** Looks the version up in the history of format 4, which had no generations. */
  @Nullable Version inFormat4(Key key, long order, Generations kept) {
    if (order >= kept.format4Through()) {
      return null;
    }
    byte[] wanted = HistoryKey.of(key, order);
    try (StateDatabase.Cursor rows = database.cursor(StateFamily.HISTORY, null)) {
      return rows.seek(wanted) && HistoryKey.sameKey(rows.row(), wanted)
          ? new Version(HistoryKey.order(rows.row()), StateBytes.superseded(rows.value()))
          : null;
    }
  }

  /** Scans the database, overlaid with the dirty keys of {@code unsaved}. */
  ScanPage scan(WriteBuffer unsaved, KeyRange range, long order, PageLimit limit) {
    Key end = range.end();
    if (end != null && end.compareTo(range.start()) <= 0) {
      return ScanPage.EMPTY;
    }
    SnapshotScan.Query query = new SnapshotScan.Query(range, order, limit.isBulk());
    try (SnapshotScan scan = new SnapshotScan(database, this, generations, unsaved, query)) {
      return scan.page(limit);
    }
  }
}
