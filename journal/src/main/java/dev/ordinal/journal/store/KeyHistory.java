package dev.ordinal.journal.store;

import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.transaction.Key;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The version chain of one key since the last checkpoint. It holds the checkpointed version and the
 * newest one. For versions in between it holds only the order IDs, because the records have their
 * values. So a hot key needs little memory and creates little garbage.
 */
final class KeyHistory {
  /** The heap of this object, its arrays, its key and two map entries, without their content. */
  private static final int OVERHEAD_BYTES = 208;

  /** Below this, {@link #orders} grows faster: the garbage collector copies each new array. */
  private static final int FEW_VERSIONS = 32;

  /**
   * The checkpointed version, encoded by {@link StateBytes#ofNewest}. Order ID 0 means that there
   * was none. Null if it did not fit into memory and must be read from the database.
   */
  private final byte @Nullable [] before;

  private byte[] newest = {};

  /** Ascending; the first is that of {@link #before}, the last that of {@link #newest}. */
  private long[] orders = new long[2];

  private int count = 1;

  /** The order ID of the newest version; 0 if the key does not exist. */
  private long existingOrder;

  private final boolean existed;

  /** Keeps {@code before} in memory only if it has at most {@code roomBytes}. */
  KeyHistory(Version before, long roomBytes) {
    this.existed = before.state().exists();
    boolean fits = !existed || StateBytes.lengthOfNewest(before) <= roomBytes;
    this.before = fits ? StateBytes.ofNewest(before) : null;
    this.existingOrder = existed ? before.order() : 0;
    orders[0] = before.order();
  }

  /** Adds what the transaction at {@code order} did to the key. */
  synchronized void add(Effect effect, long order) {
    if (effect.priorOrder() != existingOrder) {
      throw new IllegalStateException(
          "a write of %s expects the previous version at order ID %d, but it is at %d"
              .formatted(effect.key(), effect.priorOrder(), existingOrder));
    }
    Version version = effect.version(order);
    int length = StateBytes.lengthOfNewest(version);
    if (newest.length != length) {
      newest = new byte[length];
    }
    StateBytes.putNewest(ByteBuffer.wrap(newest), 0, version);
    if (count == orders.length) {
      orders = Arrays.copyOf(orders, (count < FEW_VERSIONS ? 4 : 2) * count);
    }
    orders[count++] = order;
    existingOrder = effect.state().exists() ? order : 0;
  }

  /** The estimated heap size. Apply thread only. */
  long bytes() {
    int kept = newest.length + (before == null ? 0 : before.length);
    return (long) Long.BYTES * orders.length + OVERHEAD_BYTES + kept;
  }

  /**
   * Returns the version or tombstone at {@code order}, or null if the database must be asked.
   *
   * @param journal looks up the version that an order ID wrote
   */
  @Nullable Version at(long order, LongFunction<Version> journal) {
    long between;
    synchronized (this) {
      int found = Arrays.binarySearch(orders, 0, count, order);
      int last = found >= 0 ? found : -found - 2;
      if (last < 0 || orders[last] == 0) {
        return null;
      }
      if (last == 0 || last == count - 1) {
        byte[] row = last == 0 ? before : newest;
        return row == null ? null : StateBytes.newest(row);
      }
      between = orders[last];
    }
    return journal.apply(between);
  }

  /** Puts all versions but the newest into the last of {@code generations}. */
  void putSuperseded(RowBatch rows, Key key, Generations generations, StateDatabase database) {
    long generation = generations.last().first();
    // Format 4 stored tombstones. Without this one, older versions would reappear.
    boolean isFormat4Tombstone = orders[0] != 0 && orders[0] <= generations.format4Through();
    int from = existed || isFormat4Tombstone ? 0 : 1;
    while (from < count - 1) {
      int until = Math.min(from + SupersededRow.VERSIONS_MAX, count - 1);
      byte[] oldest = orders[from] < generation ? before(key, database) : null;
      rows.put(
          StateFamily.SUPERSEDED,
          SupersededRow.key(generation, key, orders[until]),
          SupersededRow.encode(orders, from, until, oldest));
      from = until;
    }
  }

  private byte[] before(Key key, StateDatabase database) {
    byte[] version = before != null ? before : database.get(StateFamily.NEWEST, key.bytes());
    if (version == null || StateBytes.orderOfNewest(version) != orders[0]) {
      throw StorageFailure.unreadable(
          "the state", "%s lacks its version of order ID %d".formatted(key, orders[0]));
    }
    return version;
  }

  void putNewest(RowBatch rows, Key key) {
    if (existingOrder != 0) {
      rows.put(StateFamily.NEWEST, key.bytes(), newest);
    } else if (orders[0] != 0) {
      rows.delete(StateFamily.NEWEST, key.bytes());
    }
  }
}
