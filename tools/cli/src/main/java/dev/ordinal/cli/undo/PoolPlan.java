package dev.ordinal.cli.undo;

import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How the writes of a revert or an import must treat one pool.
 *
 * @param isTight whether moving rows must leave it before it changes, or before others arrive
 * @param overcommitted the dimensions whose use will exceed their capacity
 * @param closed its final content, if it is closed then
 * @param bytesMax the most that it counts against a transaction's limit on changed pools
 */
record PoolPlan(
    boolean isTight, Set<String> overcommitted, @Nullable KeyContent closed, int bytesMax) {
  /** For a pool that was not read, because rows only leave it. No pool is larger. */
  static final PoolPlan UNREAD = new PoolPlan(false, Set.of(), null, 8 << 10);
}
