package dev.ordinal.server.etcd.kv;

import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Value;
import java.util.Arrays;

/** Maps etcd's keys to the store's, where they lie under {@link #PREFIX}. */
public final class EtcdKeys {
  public static final String PREFIX = "etcd/";

  /** All keys that etcd's clients see. The prefix itself would be the empty key. */
  public static final KeyRange ALL =
      new KeyRange(Key.of(PREFIX).successor(), KeyRange.under(Key.of(PREFIX)).end());

  private static final byte[] PREFIX_BYTES = Key.of(PREFIX).bytes();

  private EtcdKeys() {}

  /** The store's key for etcd's {@code key}. */
  public static Key stored(byte[] key) {
    byte[] stored = Arrays.copyOf(PREFIX_BYTES, PREFIX_BYTES.length + key.length);
    System.arraycopy(key, 0, stored, PREFIX_BYTES.length, key.length);
    return Key.wrap(stored);
  }

  /**
   * The store's keys for etcd's {@code key} and {@code range_end}. An empty end means only the key,
   * and one zero byte means no end. An end before the key gives an empty range.
   */
  public static KeyRange range(byte[] key, byte[] rangeEnd) {
    Key start = key.length == 0 ? ALL.start() : stored(key);
    if (rangeEnd.length == 0) {
      return KeyRange.of(start);
    }
    if (rangeEnd.length == 1 && rangeEnd[0] == 0) {
      return new KeyRange(start, ALL.end());
    }
    Key end = stored(rangeEnd);
    return new KeyRange(start, end.compareTo(start) < 0 ? start : end);
  }

  /** Whether {@code range} has capacity for exactly one key, its start. */
  public static boolean isOneKey(KeyRange range) {
    byte[] start = range.start().bytes();
    Key end = range.end();
    return end != null
        && end.length() == start.length + 1
        && end.bytes()[start.length] == 0
        && Arrays.equals(start, 0, start.length, end.bytes(), 0, start.length);
  }

  /** The value that etcd's clients see. A counter is its decimal text. */
  public static Value valueOf(KeyState state) {
    return switch (state) {
      case KeyState.Stored(Value value, _) -> value;
      case KeyState.Counter counter -> Value.of(Long.toString(counter.value()));
      case KeyState.Pool(ResourcePool pool) -> Value.wrap(pool.text());
      case KeyState.Deleted() -> Value.of("");
    };
  }
}
