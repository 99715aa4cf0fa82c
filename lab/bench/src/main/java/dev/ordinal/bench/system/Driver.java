package dev.ordinal.bench.system;

import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * One client of a system, with a connection of its own. It does each operation as the system's
 * users do it best. A future ends exceptionally if its operation did not take effect.
 */
public interface Driver extends AutoCloseable {
  /** A row as a client knows it: {@code version} is the system's own word for its age. */
  record Known(Key key, long version) {}

  /** Makes rows that are not there yet, in one transaction. */
  CompletableFuture<?> create(Map<Key, Value> rows);

  /** Creates a row, or replaces its value. */
  CompletableFuture<?> put(Key key, Value value);

  /** Deletes a row that is there. */
  CompletableFuture<?> delete(Key key);

  /**
   * Reads the rows from {@code start} until {@code end}; no acknowledged write is missed. Only
   * where {@code PAGES} is done.
   *
   * @return their number
   */
  default CompletableFuture<Integer> scan(Key start, Key end) {
    throw new UnsupportedOperationException(this + " has no ranges");
  }

  /** Reads a row; no acknowledged write is missed. */
  CompletableFuture<Known> read(Key key);

  /**
   * Writes rows if those of {@code read} are unchanged, in one transaction.
   *
   * @return the written rows, in the order of {@code writes}
   */
  CompletableFuture<List<Known>> transact(List<Known> read, Map<Key, Value> writes);

  /** Reads a row and replaces its value, again and again until nobody else came between. */
  CompletableFuture<?> update(Key key, Value value);

  /** As {@link #update}, but every attempt is a plain read and then a conditional write. */
  CompletableFuture<?> updatePlainly(Key key, Value value);

  /** Makes a counter that starts from 0, if it is not there. Only where {@code COUNTER} is done. */
  default CompletableFuture<?> createCounter(Key counter) {
    throw new UnsupportedOperationException(this + " has no counters");
  }

  /** Adds one to a counter. Only where {@code COUNTER} is done. */
  default CompletableFuture<?> increment(Key counter) {
    throw new UnsupportedOperationException(this + " has no counters");
  }

  /**
   * Hands over each value that is put under {@code prefix} after this call has returned, until this
   * driver is closed.
   */
  void watch(Key prefix, Consumer<Value> changed);

  @Override
  void close();
}
