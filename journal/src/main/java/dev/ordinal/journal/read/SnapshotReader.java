package dev.ordinal.journal.read;

import dev.ordinal.journal.record.Expiry;
import dev.ordinal.journal.record.Row;
import dev.ordinal.journal.record.Version;
import dev.ordinal.journal.retention.NotRetained;
import dev.ordinal.journal.state.Head;
import dev.ordinal.journal.state.LeaseHeader;
import dev.ordinal.journal.store.HolderPage;
import dev.ordinal.journal.store.KeyPage;
import dev.ordinal.journal.store.PageLimit;
import dev.ordinal.journal.store.ScanPage;
import dev.ordinal.journal.store.StateStore;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Paged snapshot reads at an order ID. A read gives the same result on every replica and at any
 * time (I19), so another replica can serve the next page.
 */
public final class SnapshotReader {
  private final StateStore store;
  private final long pinnedFrom;

  public SnapshotReader(StateStore store) {
    this(store, Long.MAX_VALUE);
  }

  /**
   * A reader that ignores the floor from the order ID {@code pinnedFrom} on. Its caller delays the
   * garbage collection of these snapshots.
   */
  public SnapshotReader(StateStore store, long pinnedFrom) {
    this.store = store;
    this.pinnedFrom = pinnedFrom;
  }

  /** The last order ID that can be read at. */
  public long lastOrder() {
    return store.head().order().order();
  }

  /**
   * The lease or the deadline that a {@link Version#lease} stands for; null if a lease has ended.
   */
  @Nullable LeaseHeader endOf(long lease) {
    return Expiry.isDeadline(lease) ? LeaseHeader.ofDeadline(lease) : store.leaseHeader(lease);
  }

  /**
   * The wall-clock time at which the time to live of {@code version} ends, if it is {@code now} and
   * replicated time keeps running. 0 if it has none, or had an implicit lease that has ended.
   */
  public long deadlineMillis(Version version, InstantSource now) {
    LeaseHeader end = version.lease() < 0 ? endOf(version.lease()) : null;
    if (end == null) {
      return 0;
    }
    long clock = store.head().clock().millis();
    long remaining = end.remainingMillis(clock);
    return now.millis() + (remaining > 0 ? remaining : end.deadlineMillis() - clock);
  }

  /** The first page of {@code range} at {@code order}. Throws as {@link #requireVisible} does. */
  public ScanPage scan(KeyRange range, long order, PageLimit limit) {
    requireVisible(order);
    return complete(order, store.scan(range, order, limit));
  }

  /** Like {@link #scan}, but reads no values. The page has up to {@code rowsMax} keys. */
  public KeyPage scanKeys(KeyRange range, long order, int rowsMax) {
    requireVisible(order);
    return complete(order, store.scanKeys(range, order, rowsMax));
  }

  /**
   * The first page of the {@code rows} that hold {@code pool}. Only the last order ID can be read
   * this way, so the next page may be of a later one.
   */
  public HolderPage holders(Key pool, KeyRange rows, PageLimit limit) {
    HolderPage found = store.holderPage(pool, rows, limit);
    return complete(found.order(), found);
  }

  /** The number of keys in {@code range} at {@code order}. It visits each key, but no value. */
  public long count(KeyRange range, long order) {
    requireVisible(order);
    return complete(order, store.count(range, order));
  }

  /**
   * Those of {@code keys} that exist at {@code order}, in the order given.
   *
   * @return a page; it resumes at the first key that was not looked up
   */
  public ScanPage read(List<Key> keys, long order, PageLimit limit) {
    requireVisible(order);
    List<Row> rows = new ArrayList<>();
    long bytes = 0;
    for (Key key : keys) {
      if (rows.size() == limit.rowsMax() || bytes >= limit.bytesMax()) {
        return complete(order, new ScanPage(rows, key));
      }
      Version version = store.get(key, order);
      if (version != null) {
        rows.add(new Row(key, version));
        bytes += key.length() + PageLimit.bytesOf(version.state());
      }
    }
    return complete(order, new ScanPage(rows, null));
  }

  /** The version of {@code key} at {@code order}; null if it did not exist then. */
  public @Nullable Version get(Key key, long order) {
    requireVisible(order);
    return complete(order, store.get(key, order));
  }

  /** See {@link StateStore#isInMemory}. */
  public boolean isInMemory(Key key, long order) {
    return store.isInMemory(key, order);
  }

  /** Returns {@code found}, unless garbage collection passed {@code order} during the read. */
  private <T extends @Nullable Object> T complete(long order, T found) {
    if (store.collectedThrough() > order) {
      throw notRetained(order, store.head());
    }
    return found;
  }

  /**
   * Throws {@link NotRetained} if {@code order} is below the floor, {@link
   * IllegalArgumentException} if it has not come yet.
   */
  private void requireVisible(long order) {
    Head head = store.head();
    long last = head.order().order();
    if (order < 0 || order > last) {
      throw new IllegalArgumentException(
          "order ID %d cannot be read: this replica has 0 to %d".formatted(order, last));
    }
    if (order < Math.min(pinnedFrom, head.retention().floor())) {
      throw notRetained(order, head);
    }
  }

  private static NotRetained notRetained(long order, Head head) {
    return new NotRetained(order, head.retention().floor(), head.order().order());
  }
}
