package dev.ordinal.journal.state;

import dev.ordinal.journal.keys.KeyNumbers;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.PoolStatus;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.Effect;
import dev.ordinal.journal.record.KeyAge;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The newest versions of the pools that were used lately, as numbers. A placement tries several
 * pools, and would otherwise parse the stored text of each. No result depends on what is cached.
 *
 * <p>A commit copies its numbers into a lasting entry. Keeping its objects instead would make every
 * garbage collection copy all busy pools. A full cache is emptied, and fills again.
 */
final class PoolCache {
  /** Enough for 40,000 machines of a few types, 24,000 with five labels, or 15,000 that differ. */
  static final long BYTES_MAX = 8 << 20;

  /** The heap of an entry, and of a capacity, without their keys, numbers and names. */
  private static final int ENTRY_BYTES = 160;

  private static final int CAPACITY_BYTES = 320;

  /** The heap of a status with labels, without their text. */
  private static final int LABELS_BYTES = 64;

  private final long bytesMax;
  private KeyNumbers keys = new KeyNumbers(0);

  /** By the numbers of their keys. Null: that pool was deleted. */
  private final List<@Nullable Entry> entries = new ArrayList<>();

  /**
   * Machines of one type share their capacity, which so stays in the processor's cache. Clients
   * choose the capacities, and could make their hashes collide.
   */
  private final Map<Amounts, Amounts> capacities =
      new TreeMap<>(Comparator.comparing(Amounts::text, Arrays::compare));

  private long bytes;

  PoolCache(long bytesMax) {
    this.bytesMax = bytesMax;
  }

  /** Returns null if {@code key} is not a pool, or is not cached. */
  @Nullable VersionHeader find(Key key) {
    int number = entries.isEmpty() ? -1 : keys.find(key);
    Entry entry = number < 0 ? null : entries.get(number);
    return entry == null ? null : entry.header();
  }

  /** Keeps the newest version of {@code key}, if that is a pool. */
  void offer(Key key, VersionHeader header) {
    if (header.state() instanceof KeyState.Pool(ResourcePool pool) && isCached(pool)) {
      entryFor(key, pool).set(header.order(), header.age(), pool);
    }
  }

  /** Follows a change that was committed at {@code order}. */
  void apply(Effect effect, long order) {
    if (effect.state() instanceof KeyState.Pool(ResourcePool pool) && isCached(pool)) {
      entryFor(effect.key(), pool).set(order, effect.age(), pool);
    } else if (effect.priorOrder() != 0 && !entries.isEmpty()) {
      int number = keys.find(effect.key());
      if (number >= 0) {
        entries.set(number, null);
      }
    }
  }

  /** Names come and go with their tasks, and a reservation's heap is not counted. */
  private static boolean isCached(ResourcePool pool) {
    return !pool.status().isName() && !pool.status().isReserved();
  }

  /** The estimated heap. It counts replaced entries too, until the cache is emptied. */
  long bytes() {
    return bytes;
  }

  private Entry entryFor(Key key, ResourcePool pool) {
    int number = keys.find(key);
    Entry entry = number < 0 ? null : entries.get(number);
    return entry != null && entry.isFor(pool) ? entry : added(key, pool);
  }

  private Entry added(Key key, ResourcePool pool) {
    if (bytes >= bytesMax) {
      keys = new KeyNumbers(0);
      entries.clear();
      capacities.clear();
      bytes = 0;
    }
    Entry entry = new Entry(shared(pool.capacity()), new long[pool.dimensions()]);
    int number = keys.add(key);
    if (number == entries.size()) {
      entries.add(entry);
    } else {
      entries.set(number, entry);
    }
    bytes += ENTRY_BYTES + key.length() + (long) Long.BYTES * pool.dimensions();
    int labelBytes = pool.labels().textBytes();
    bytes += labelBytes == 0 ? 0 : LABELS_BYTES + labelBytes;
    return entry;
  }

  private Amounts shared(Amounts capacity) {
    Amounts known = capacities.putIfAbsent(capacity, capacity);
    if (known != null) {
      return known;
    }
    bytes += CAPACITY_BYTES + capacity.text().length;
    return capacity;
  }

  /** A pool with one capacity and one set of labels. */
  private static final class Entry {
    private final Amounts capacity;
    private final long[] used;
    private long allocations;
    private PoolStatus status = PoolStatus.OPEN;
    private long order;
    private long createdAt;
    private long writes;

    Entry(Amounts capacity, long[] used) {
      this.capacity = capacity;
      this.used = used;
    }

    boolean isFor(ResourcePool pool) {
      return capacity.equals(pool.capacity()) && status.labels().equals(pool.labels());
    }

    void set(long newOrder, KeyAge age, ResourcePool pool) {
      for (int i = 0; i < used.length; i++) {
        used[i] = pool.used(i);
      }
      allocations = pool.allocations();
      status = pool.status();
      order = newOrder;
      createdAt = age.createdAt();
      writes = age.writes();
    }

    VersionHeader header() {
      ResourcePool pool = ResourcePool.wrap(capacity, used.clone(), allocations, status);
      KeyAge age = new KeyAge(createdAt, writes);
      return new VersionHeader(order, age, Version.NO_LEASE, 0, new KeyState.Pool(pool));
    }
  }
}
