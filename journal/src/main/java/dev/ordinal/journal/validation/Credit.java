package dev.ordinal.journal.validation;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What one row may take of a closed or overcommitted pool, because that leaves the pool no fuller.
 *
 * <p>Its <em>own</em> credit is what the row has freed. From feature level 0.9 on, there is also
 * the <em>shared</em> credit: what the whole alternative has freed. A freed reservation gives
 * neither, because its capacity may never have been free.
 */
final class Credit {
  private final FeatureLevel level;
  private final WriteSet writes;
  private final PoolWrites pools;
  private final List<Allocation> freed;

  /** Whether other rows may have allocated since this one was freed. */
  private final boolean isPostponed;

  /** Below feature level 0.8, each freed allocation can renew one in a closed pool. */
  private @Nullable List<Allocation> renewable;

  Credit(
      FeatureLevel level,
      WriteSet writes,
      PoolWrites pools,
      List<Allocation> freed,
      boolean isPostponed) {
    this.level = level;
    this.writes = writes;
    this.pools = pools;
    this.freed = freed;
    this.isPostponed = isPostponed;
  }

  /**
   * Whether the row may take {@code amounts} of {@code pool}, in which they do not fit. The caller
   * must then take them.
   *
   * @param made the row's new allocations so far
   */
  boolean admits(Key key, ResourcePool pool, Amounts amounts, List<Allocation> made) {
    if (!level.isAtLeast(FeatureLevel.V0_8)) {
      return pool.shortageOf(amounts) == null && renewOne(key, amounts);
    }
    if (amounts.dimensions() == 0) {
      return freed.stream().anyMatch(each -> each.pool().equals(key)) || hasLostHolder(key, pool);
    }
    Amounts more = beyond(key, pool, amounts, made);
    return pool.isClosed() ? more.dimensions() == 0 : pool.shortageOf(more) == null;
  }

  private boolean renewOne(Key pool, Amounts amounts) {
    renewable = renewable == null ? new ArrayList<>(freed) : renewable;
    for (int i = 0; i < renewable.size(); i++) {
      if (renewable.get(i).pool().equals(pool) && renewable.get(i).amounts().covers(amounts)) {
        renewable.remove(i);
        return true;
      }
    }
    return false;
  }

  private boolean hasLostHolder(Key key, ResourcePool pool) {
    ResourcePool earlier = PoolWrites.poolIn(writes.replacedState(key));
    return earlier != null && isShared(pool) && pool.allocations() < earlier.allocations();
  }

  /** Those dimensions of {@code amounts} that the credit does not cover. */
  Amounts beyond(Key key, ResourcePool pool, Amounts amounts, List<Allocation> made) {
    KeyState replaced = writes.replacedState(key);
    if (replaced == null) {
      return amounts;
    }
    ResourcePool earlier = PoolWrites.poolIn(replaced);
    return amounts.above(dimension -> {
      long own = held(freed, key, dimension) - held(made, key, dimension);
      long shared = earlier == null ? 0 : relief(earlier, pool, dimension);
      if (isPostponed) {
        return isShared(pool) ? shared : Math.min(own, shared);
      }
      return isShared(pool) ? Math.max(own, shared) : own;
    });
  }

  /**
   * In a pool with a reservation, freed capacity goes to that reservation. Otherwise a scheduler
   * that replaces one task with another would overtake it for ever. An alternative that ends a
   * reservation is exempt: the other one may be waiting for its tasks, so it must not wait in turn.
   */
  private boolean isShared(ResourcePool pool) {
    return level.isAtLeast(FeatureLevel.V0_9)
        && (!pool.status().isReserved() || pools.hasEndedReservation());
  }

  /** By how much the use has fallen. A pool that has also lost capacity may be fuller anyway. */
  private static long relief(ResourcePool earlier, ResourcePool now, String dimension) {
    return now.capacity().get(dimension) < earlier.capacity().get(dimension)
        ? 0
        : earlier.unreservedUse(dimension) - now.unreservedUse(dimension);
  }

  private static long held(List<Allocation> allocations, Key pool, String dimension) {
    return allocations.stream()
        .filter(each -> each.pool().equals(pool) && each.kind() == Allocation.Kind.ORDINARY)
        .mapToLong(each -> each.amounts().get(dimension))
        .sum();
  }
}
