package dev.ordinal.client;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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
  Stream<Row> scan(KeyRange range, int pageRows);

  /** Counts the keys of a range. It fetches no values. */
  long count(KeyRange range);

  /** {@link #get} without waiting; completes on the client's own thread. */
  default CompletableFuture<Optional<Row>> getAsync(Key key) {
    return getAllAsync(List.of(key)).thenApply(rows -> Optional.ofNullable(rows.get(key)));
  }

  /** {@link #getAll} without waiting; completes on the client's own thread. */
  CompletableFuture<Map<Key, Row>> getAllAsync(Collection<Key> keys);
}
