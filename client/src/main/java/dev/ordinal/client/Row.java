package dev.ordinal.client;

import java.util.List;
import java.util.Optional;

/** A key, what it holds, and the order ID of the transaction that last changed it. */
public record Row(Key key, Content content, OrderId modifiedAt) {

  /**
   * The bytes of the row.
   *
   * @throws IllegalStateException if it is a counter
   */
  public Value value() {
    if (content instanceof Value value) {
      return value;
    }
    throw new IllegalStateException(key + " is a counter, not a value");
  }

  /**
   * The counter of the row.
   *
   * @throws IllegalStateException if it is a value
   */
  public Counter counter() {
    if (content instanceof Counter counter) {
      return counter;
    }
    throw new IllegalStateException(key + " is a value, not a counter");
  }

  public boolean isPool() {
    return content instanceof Value value && value.pool().isPresent();
  }

  /**
   * The resource pool of the row.
   *
   * @throws IllegalStateException if it is not a pool
   */
  public Pool pool() {
    Optional<Pool> pool = content instanceof Value value ? value.pool() : Optional.empty();
    return pool.orElseThrow(() -> new IllegalStateException(key + " is not a pool"));
  }

  /** What the row holds of pools, in the order of its demands. */
  public List<Allocation> allocations() {
    return content instanceof Value value ? value.allocations() : List.of();
  }

  /**
   * For each of its {@link #allocations}, a demand that would make it again. Each has one
   * candidate, and tells whether the allocation is a reservation or a name.
   */
  public List<AllocationRequest> demands() {
    return content instanceof Value value ? value.demands() : List.of();
  }
}
