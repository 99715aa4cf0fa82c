package dev.ordinal.client;

import dev.ordinal.common.Internal;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A {@link ReadView} that reads from any replica, at one order ID (an MVCC snapshot).
 *
 * <p>The first read, or the first call of {@link #order()}, fixes the order ID by the requested
 * {@link Consistency}. A snapshot holds no resources in the store and needs no closing. Once its
 * order ID is no longer retained, reads fail with {@link OrdinalException.Kind#OUT_OF_RANGE}.
 *
 * <p>Blocking methods throw {@link OrdinalException}, and futures fail with it. {@link #scan}
 * fetches pages lazily.
 */
public interface Snapshot extends ReadView {
  /**
   * As {@link #scan(KeyRange)}, for a reader that may stop early: it fetches at most {@code
   * pageRows} rows at a time, and not as many as fit into 1 MiB.
   *
   * @throws IllegalArgumentException if {@code pageRows} is less than 1
   */
  default Stream<Row> scan(KeyRange range, int pageRows) {
    return scan(range);
  }

  /** Counts the keys of a range. It fetches no values. */
  @Internal
  default long count(KeyRange range) {
    return scan(range).count();
  }

  /** {@link #get} without waiting; completes on the client's own thread. */
  default CompletableFuture<Optional<Row>> getAsync(Key key) {
    return getAllAsync(List.of(key)).thenApply(rows -> Optional.ofNullable(rows.get(key)));
  }

  /**
   * The row of a key with its creation order ID and write count. The default implementation reports
   * the visible version as the first.
   */
  default Optional<KeyInfo> info(Key key) {
    return get(key).map(row -> new KeyInfo(row, row.modifiedAt(), 1));
  }

  /** {@link #info} without waiting; completes on the client's own thread. */
  default CompletableFuture<Optional<KeyInfo>> infoAsync(Key key) {
    return getAsync(key)
        .thenApply(found -> found.map(row -> new KeyInfo(row, row.modifiedAt(), 1)));
  }

  /**
   * The ID of the lease that the key's version was written with, negative for a time to live. Empty
   * if the key is missing, has no lease, or was last written before feature level 0.3.
   */
  default OptionalLong leaseOf(Key key) {
    throw new UnsupportedOperationException("this snapshot does not know the leases of keys");
  }

  /** {@link #leaseOf} without waiting; completes on the client's own thread. */
  default CompletableFuture<OptionalLong> leaseOfAsync(Key key) {
    throw new UnsupportedOperationException("this snapshot does not know the leases of keys");
  }

  /** As {@link #scan(KeyRange)}, with the lease of each row. */
  default Stream<LeasedRow> scanWithLeases(KeyRange range) {
    throw new UnsupportedOperationException("this snapshot does not know the leases of keys");
  }

  /** As {@link #getAll}, with the lease of each row. */
  default Map<Key, LeasedRow> getAllWithLeases(Collection<Key> keys) {
    throw new UnsupportedOperationException("this snapshot does not know the leases of keys");
  }

  /** {@link #getAll} without waiting; completes on the client's own thread. */
  CompletableFuture<Map<Key, Row>> getAllAsync(Collection<Key> keys);
}
