package dev.ordinal.journal.store;

import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Value;
import java.lang.ref.SoftReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * A cache of the values that were read lately, one for a key. A lookup names the order ID that
 * wrote the value, so no entry is ever stale and none needs to be invalidated. Thread-safe.
 *
 * <p>The shards are softly reachable, so the collector empties the cache before the heap runs out.
 */
final class ValueCache {
  private static final int SHARDS_MAX = 16;

  /** A shard must hold the largest value. */
  private static final long SHARD_BYTES_MIN = 4L << 20;

  private final AtomicReferenceArray<SoftReference<ValueRing>> shards;
  private final long shardBytes;

  ValueCache(long bytesMax) {
    shards = new AtomicReferenceArray<>(Math.clamp(bytesMax / SHARD_BYTES_MIN, 1, SHARDS_MAX));
    shardBytes = bytesMax / shards.length();
  }

  /** If two threads replace a shard at once, one entry is lost. */
  private ValueRing shard(Key key) {
    long spread = Integer.toUnsignedLong(key.hashCode() * 0x9E3779B9);
    int number = (int) ((spread * shards.length()) >>> Integer.SIZE);
    SoftReference<ValueRing> held = shards.get(number);
    ValueRing shard = held == null ? null : held.get();
    if (shard == null) {
      shard = new ValueRing(shardBytes);
      shards.set(number, new SoftReference<>(shard));
    }
    return shard;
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
