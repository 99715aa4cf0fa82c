package dev.ordinal.journal.store;

import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Key;
import java.util.Arrays;
import java.util.Set;
import java.util.TreeSet;

/**
 * Maintains the index from each pool to its <em>holders</em>, the rows that have allocations of it.
 * An entry of {@link StateFamily#HOLDERS} is the {@link EscapedKey} of the pool, followed by the
 * key of the holder. Its value is empty.
 *
 * <p>Only checkpoints update the index, so a short-lived task never reaches it. It is exact for all
 * keys that are not dirty, and {@link HolderReader} adds the others.
 *
 * <p>A state that was upgraded or restored lacks the index, and builds it in the background. The
 * caller of the methods that write must hold the write lock.
 */
final class HolderIndex {
  private static final byte[] EMPTY = {};

  /** A step of building ends when it has read and written this many bytes. */
  private final long stepBytes;

  private final StateDatabase database;

  /** The key at which building continues. A restart begins again. */
  @SuppressWarnings("VolatileArrayField") // its elements never change
  private volatile byte[] next = EMPTY;

  private volatile boolean isComplete;

  /** How a checkpoint updates the index. */
  enum Update {
    /** Not at all, because the feature level has no index. */
    NONE,
    /** The index has the versions of the previous checkpoint. */
    CHANGES,
    /** A crash may have interrupted a checkpoint, so the index may have any dirty version. */
    REPAIR;

    /** Adds the edits for one key. {@code before} is its row at the previous checkpoint. */
    void add(Key key, byte[] before, KeyHistory history, RowBatch rows) {
      if (this == NONE || (this == CHANGES && history.isTransient())) {
        return;
      }
      int last = history.orders().length - 1;
      Set<Key> held = poolsOf(history.row(last));
      Set<Key> indexed = poolsOf(before);
      for (int version = 1; this == REPAIR && version < last; version++) {
        indexed.addAll(poolsOf(history.row(version)));
      }
      for (Key pool : held) {
        if (!indexed.remove(pool) || this == REPAIR) {
          rows.put(StateFamily.HOLDERS, entry(pool, key), EMPTY);
        }
      }
      indexed.forEach(pool -> rows.delete(StateFamily.HOLDERS, entry(pool, key)));
    }
  }

  HolderIndex(StateDatabase database, long stepBytes) {
    this.database = database;
    this.stepBytes = Math.max(1, stepBytes);
    this.isComplete = database.get(StateFamily.META, MetaBytes.HOLDERS_ROW) != null;
  }

  boolean isComplete() {
    return isComplete;
  }

  /** Whether building has begun, and the state is too large for one step. */
  boolean isBeingBuilt() {
    return next.length > 0;
  }

  /** Indexes some more rows. Checkpoints keep those up to date from then on. */
  void buildStep() {
    RowBatch entries = new RowBatch();
    boolean more;
    try (StateDatabase.Cursor rows = database.bulkCursor(StateFamily.NEWEST, null)) {
      more = rows.seek(next);
      for (long read = 0; more && read < stepBytes; more = rows.next()) {
        Key key = Key.wrap(rows.row());
        byte[] row = rows.value();
        Set<Key> pools = poolsOf(row);
        pools.forEach(pool -> entries.put(StateFamily.HOLDERS, entry(pool, key), EMPTY));
        read += row.length + (1L + pools.size()) * key.length();
      }
      next = more ? rows.row() : EMPTY;
    }
    if (!more) {
      database.write(entries.put(StateFamily.META, MetaBytes.HOLDERS_ROW, EMPTY));
      isComplete = true;
    } else if (!entries.isEmpty()) {
      database.write(entries);
    }
  }

  /** The pools that the version in {@code row} holds. */
  static Set<Key> poolsOf(byte[] row) {
    Set<Key> pools = new TreeSet<>();
    VersionHeader header = StateBytes.hasAllocations(row) ? StateBytes.header(row) : null;
    if (header != null) {
      for (Allocation allocation : header.state().allocations()) {
        pools.add(allocation.pool());
      }
    }
    return pools;
  }

  static byte[] entry(Key pool, Key holder) {
    byte[] entry = EscapedKey.of(pool, 0, holder.length());
    System.arraycopy(holder.bytes(), 0, entry, entry.length - holder.length(), holder.length());
    return entry;
  }

  /** Sorts just after the entries of {@code pool}. */
  static byte[] end(Key pool) {
    return entry(pool.successor(), Key.EMPTY);
  }

  static Key holderIn(byte[] entry, Key pool) {
    return Key.wrap(Arrays.copyOfRange(entry, entry(pool, Key.EMPTY).length, entry.length));
  }
}
