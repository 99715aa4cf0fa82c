package dev.ordinal.cli.undo;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Pool;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How the writes of a revert or an import must treat one pool.
 *
 * @param isTight whether moving rows must leave it before it changes, or before others arrive
 * @param exceeded the dimensions whose use will exceed their capacity, before any new reservation
 * @param target its final content, if it is a pool then
 * @param reserving what the rows reserve of it
 * @param bytesMax the most that it counts against a transaction's limit on changed pools
 */
record PoolPlan(
    boolean isTight,
    Set<String> exceeded,
    @Nullable KeyContent target,
    Reserving reserving,
    int bytesMax) {
  /** For a pool that was not read, because rows only leave it. No pool is larger. */
  static final PoolPlan UNREAD = withoutPool(false, 8 << 10);

  /**
   * The new reservations of a pool.
   *
   * @param isShared whether several rows make them, which is possible only in one transaction
   * @param beyondCapacity their sum, in the dimensions where the pool has since become smaller
   */
  record Reserving(boolean isShared, Amounts beyondCapacity) {}

  static PoolPlan withoutPool(boolean isTight, int bytesMax) {
    return new PoolPlan(isTight, Set.of(), null, new Reserving(false, Amounts.NONE), bytesMax);
  }

  boolean isClosed() {
    Pool pool = KeyContent.pool(target);
    return pool != null && pool.isClosed();
  }

  long capacity(String dimension) {
    Pool pool = KeyContent.pool(target);
    return pool == null ? 0 : pool.capacity().get(dimension);
  }
}
