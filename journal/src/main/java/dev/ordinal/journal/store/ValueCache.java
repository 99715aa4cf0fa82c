package dev.ordinal.journal.store;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Value;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the values that were read lately, one for a key. A lookup names the order ID that
 * wrote the value, so no entry is ever stale and none needs to be invalidated. Thread-safe.
 */
final class ValueCache {
  private static final int SHARDS_MAX = 16;

  /** A shard must hold the largest value. */
  private static final long SHARD_BYTES_MIN = 4L << 20;

  private final ValueRing[] shards;

  ValueCache(long bytesMax) {
    shards = new ValueRing[Math.clamp(bytesMax / SHARD_BYTES_MIN, 1, SHARDS_MAX)];
    Arrays.setAll(shards, _ -> new ValueRing(bytesMax / shards.length));
  }

  private ValueRing shard(Key key) {
    long spread = Integer.toUnsignedLong(key.hashCode() * 0x9E3779B9);
    return shards[(int) ((spread * shards.length) >>> Integer.SIZE)];
  }

  /** The value that {@code order} wrote to {@code key}; null on a miss. */
  @Nullable Value find(Key key, long order) {
    return shard(key).find(key, order);
  }

  /** Adds a value that was read, unless the cache has a newer one of its key. */
  void add(Key key, long order, Value value) {
    shard(key).put(key, order, value, true);
  }

  /** Adds a value that was written, but only if its key is cached: that one will be read again. */
  void refresh(Key key, long order, Value value) {
    shard(key).put(key, order, value, false);
  }
}
