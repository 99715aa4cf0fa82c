package dev.ordinal.client;

import dev.ordinal.common.Internal;

/**
 * The view that the body of {@link OrdinalClient#transact} works on. Reads come from one snapshot
 * and join the read set, scans as whole ranges. Writes are buffered and committed when the body
 * returns.
 *
 * <p>Read first, and then write. A read throws {@link IllegalStateException} if the body has
 * written its key, or a key of its range. That includes the candidates of a demand, and the pools
 * to which a write returns allocations. A write after the body has ended throws it too.
 */
public interface TransactionView extends ReadView {
  void put(Key key, Value value);

  void delete(Key key);

  void deleteRange(KeyRange range);

  void add(Key key, long delta);

  /** See {@link Operation#allocate(Key, Value, Demand...)}. */
  default void allocate(Key key, Value value, Demand... demands) {
    operation(Operation.allocate(key, value, demands));
  }

  /** See {@link Operation#allocate(Key, Value, AllocationRequest...)}. */
  default void allocate(Key key, Value value, AllocationRequest... demands) {
    operation(Operation.allocate(key, value, demands));
  }

  /** See {@link Operation#allocate(Key, Value, Tenure, AllocationRequest...)}. */
  default void allocate(Key key, Value value, Tenure tenure, AllocationRequest... demands) {
    operation(Operation.allocate(key, value, tenure, demands));
  }

  /** See {@link Operation#reallocate(Key, KeyRange, AllocationRequest...)}. */
  default void reallocate(Key key, KeyRange pools, AllocationRequest... demands) {
    operation(Operation.reallocate(key, pools, demands));
  }

  /** See {@link Operation#reallocate(Key, AllocationRequest...)}. */
  default void reallocate(Key key, AllocationRequest... demands) {
    operation(Operation.reallocate(key, demands));
  }

  /** See {@link Operation#update}. */
  default void update(Key key, Value value) {
    operation(Operation.update(key, value));
  }

  /** See {@link Operation#setCapacity}. */
  default void setCapacity(Key pool, String dimension, long capacity) {
    operation(Operation.setCapacity(pool, dimension, capacity));
  }

  /** See {@link Operation#deleteHolders}. */
  default void deleteHolders(Key pool, KeyRange rows) {
    operation(Operation.deleteHolders(pool, rows));
  }

  /** Any other operation. */
  void operation(Operation operation);

  /** A condition that must hold when the transaction is applied. */
  void require(Guard guard);

  /** Adds a label, which the journal stores with the record. */
  void label(String name, String value);

  /** Makes the further reads of written keys return their rows from before the transaction. */
  @Internal
  default void allowReadsOfOldState() {}
}
