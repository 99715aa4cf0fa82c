package dev.ordinal.journal.store;

import dev.ordinal.journal.record.JournalRecord;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Finds versions of keys in the database. The newest one is a point lookup. If it is newer than
 * what was asked for, or none, then what the key held is the first version that ended after that,
 * in the first generation that has one.
 *
 * <p>A version is written as superseded before it leaves the newest ones. So a reader that looks at
 * the newest first cannot miss it.
 */
final class VersionReader {
  private final StateDatabase database;
  private final Supplier<Generations> generations;

  VersionReader(StateDatabase database, Supplier<Generations> generations) {
    this.database = database;
    this.generations = generations;
  }

  /** The version of {@code key} at {@code order}; null: the checkpoint before tells. */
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

  /** The version of {@code key} at {@code order}, if {@code newest} is what was found before. */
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
          return ended != null ? ended : former(key, order, kept);
        }
      }
    }
    return former(key, order, kept);
  }

  /**
   * The version at {@code order} in a row of {@link StateFamily#SUPERSEDED}; null: all are later.
   */
  @Nullable Version superseded(Key key, long order, byte[] value, JournalReader journal) {
    return SupersededRow.at(order, value, at -> written(key, at, order, journal));
  }

  /**
   * What the transaction at {@code at} made of {@code key}, for a reader of {@code order}.
   *
   * @throws NotRetained if the floor has passed {@code order} meanwhile, and the version went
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

  /**
   * The version of {@code key} at {@code order} if it was superseded, or its key deleted, before
   * there were generations.
   */
  @Nullable Version former(Key key, long order, Generations kept) {
    if (order >= kept.formerThrough()) {
      return null;
    }
    byte[] wanted = HistoryKey.of(key, order);
    try (StateDatabase.Cursor rows = database.cursor(StateFamily.HISTORY, null)) {
      return rows.seek(wanted) && HistoryKey.sameKey(rows.row(), wanted)
          ? new Version(HistoryKey.order(rows.row()), StateBytes.superseded(rows.value()))
          : null;
    }
  }

  /** With the keys of {@code unsaved} over those of the database. */
  ScanPage scan(WriteBuffer unsaved, KeyRange range, long order, PageLimit limit) {
    Key end = range.end();
    if (end != null && end.compareTo(range.start()) <= 0) {
      return ScanPage.EMPTY;
    }
    try (SnapshotScan scan = new SnapshotScan(database, this, generations, unsaved, range, order)) {
      return scan.page(limit);
    }
  }
}
