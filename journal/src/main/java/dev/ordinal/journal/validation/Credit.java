package dev.ordinal.journal.validation;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.settings.ReplayRules;
import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What one row may take of a closed or overcommitted pool, because that leaves the pool no fuller.
 *
 * <p>Its <em>own</em> credit is what the row has freed. There is also the <em>shared</em> credit:
 * what the whole alternative has freed. A freed reservation gives neither, because its capacity may
 * never have been free.
 */
final class Credit {
  private final Terms terms;
  private final WriteSet writes;
  private final PoolWrites pools;
  private final List<Allocation> freed;

  /** The freed allocations that {@link #renewOne} has not used yet. */
  private @Nullable List<Allocation> renewable;

  /** By pool, the answers of {@link #beyond} since the row's last allocation. */
  private Map<Key, Amounts> known = Collections.emptyMap();

  /** How many new allocations the row had then. */
  private int madeWhenKnown = -1;

  /**
   * What holds for all rows of an alternative.
   *
   * @param isPostponed whether other rows may allocate after one has been freed, and before it does
   * @param forces whether it has a forced demand. That would take what is freed a second time, as
   *     when a preempted task is charged again until it has stopped
   */
  record Terms(ReplayRules rules, boolean isPostponed, boolean forces) {}

  Credit(Terms terms, WriteSet writes, PoolWrites pools, List<Allocation> freed) {
    this.terms = terms;
    this.writes = writes;
    this.pools = pools;
    this.freed = freed;
  }

  /**
   * Whether the row may take {@code amounts} of {@code pool}, in which they do not fit. The caller
   * must then take them.
   *
   * @param made the row's new allocations so far
   */
  boolean admits(Key key, ResourcePool pool, Amounts amounts, List<Allocation> made) {
    if (terms.rules.renewsWholeAllocationsOnly()) {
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
    return earlier != null && isShared(key, pool) && pool.allocations() < earlier.allocations();
  }

  /** Those dimensions of {@code amounts} that the credit does not cover. */
  Amounts beyond(Key key, ResourcePool pool, Amounts amounts, List<Allocation> made) {
    KeyState replaced = writes.replacedState(key);
    if (replaced == null) {
      return amounts;
    }
    if (made.size() != madeWhenKnown) {
      known = new TreeMap<>();
      madeWhenKnown = made.size();
    }
    // A demand may name one pool thousands of times.
    return known.computeIfAbsent(
        key,
        _ -> {
          long[] own = held(freed, key, amounts);
          long[] taken = held(made, key, amounts);
          long[] shared = relief(PoolWrites.poolIn(replaced), pool, amounts);
          boolean isShared = isShared(key, pool);
          long[] credit = new long[own.length];
          Arrays.setAll(credit, i -> combined(own[i] - taken[i], shared[i], isShared));
          return amounts.above(credit);
        });
  }

  private long combined(long own, long shared, boolean isShared) {
    if (terms.isPostponed) {
      return isShared ? shared : Math.min(own, shared);
    }
    return isShared ? Math.max(own, shared) : own;
  }

  /**
   * In a pool with a reservation, freed capacity goes to that reservation. Otherwise a scheduler
   * that replaces one task with another would overtake it for ever. A waiting row may still pass
   * its share to its task: the reservation may be waiting for that task, which must not wait in
   * turn.
   */
  private boolean isShared(Key key, ResourcePool pool) {
    return !terms.rules.creditsOwnRowOnly()
        && !terms.forces
        && (!pool.status().isReserved() || pools.isLeftByWaitingRow(key));
  }

  /** By how much the use has fallen. A pool that has also lost capacity may be fuller anyway. */
  private static long[] relief(@Nullable ResourcePool earlier, ResourcePool now, Amounts wanted) {
    long[] relief = new long[wanted.dimensions()];
    if (earlier != null) {
      long[] capacityBefore = earlier.capacity().inDimensionsOf(wanted);
      long[] capacity = now.capacity().inDimensionsOf(wanted);
      long[] useBefore = earlier.unreservedUse(wanted);
      long[] use = now.unreservedUse(wanted);
      Arrays.setAll(relief, i -> capacity[i] < capacityBefore[i] ? 0 : useBefore[i] - use[i]);
    }
    return relief;
  }

  /**
   * For each dimension of {@code wanted}, the sum of the ordinary allocations from {@code pool}.
   */
  private static long[] held(List<Allocation> allocations, Key pool, Amounts wanted) {
    long[] sum = new long[wanted.dimensions()];
    for (Allocation each : allocations) {
      if (each.pool().equals(pool) && each.kind() == Allocation.Kind.ORDINARY) {
        long[] part = each.amounts().inDimensionsOf(wanted);
        Arrays.setAll(sum, i -> sum[i] + part[i]);
      }
    }
    return sum;
  }
}
