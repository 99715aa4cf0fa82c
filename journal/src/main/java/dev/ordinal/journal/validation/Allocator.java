package dev.ordinal.journal.validation;

import dev.ordinal.journal.outcome.Placement;
import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.outcome.UnmetDemand;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.ResourcePool;
import dev.ordinal.journal.pool.Shortage;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.record.VersionHeader;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the pools for the demands of one row: first fit, without backtracking. No ordinary demand
 * raises a use beyond its capacity. The row may keep what it had of a closed or overcommitted pool,
 * so it can move while its quota is closed or exceeded. A method returns null unless it refuses.
 */
final class Allocator {
  private final CurrentState present;
  private final WriteSet writes;
  private final PoolWrites pools;
  private final Key row;
  private final List<Demand> demands;
  private final Allocation[] made;
  private int madeCount;

  /** The pools that the row has held, as they were before its allocations were freed. */
  private Map<Key, ResourcePool> held = Collections.emptyMap();

  /** Its earlier allocations. Below feature level 0.8, each can renew one in a closed pool. */
  private List<Allocation> renewable = List.of();

  /** The candidates of the present demand that have failed. A busy cluster refuses many demands. */
  private int exhausted;

  private int closed;
  private int missing;

  Allocator(
      CurrentState present, WriteSet writes, PoolWrites pools, Key row, List<Demand> demands) {
    this.present = present;
    this.writes = writes;
    this.pools = pools;
    this.row = row;
    this.demands = demands;
    this.made = new Allocation[Demand.allocationsOf(demands)];
  }

  /** Frees what the row had {@code before}, and meets its demands. Call it once. */
  @Nullable Refusal replace(List<Allocation> before) {
    if (!before.isEmpty()) {
      remember(before);
      pools.free(before);
    }
    Refusal refusal = null;
    for (int i = 0; refusal == null && i < demands.size(); i++) {
      refusal = meet(i);
    }
    return refusal;
  }

  List<Allocation> allocations() {
    return List.of(made);
  }

  Placement placement() {
    Key[] chosen = new Key[made.length];
    for (int i = 0; i < chosen.length; i++) {
      chosen[i] = made[i].pool();
    }
    return new Placement(row, List.of(chosen));
  }

  private void remember(List<Allocation> before) {
    renewable = new ArrayList<>(before);
    held = new HashMap<>();
    for (Allocation allocation : before) {
      if (writes.find(allocation.pool()).state() instanceof KeyState.Pool(ResourcePool pool)) {
        held.put(allocation.pool(), pool);
      }
    }
  }

  private @Nullable Refusal meet(int index) {
    Demand demand = demands.get(index);
    int from = madeCount;
    Refusal refusal = choose(demand, from, false);
    if (refusal == null && demand.forced()) {
      refusal = choose(demand, from, true);
    }
    return refusal != null || madeCount == from + demand.distinct()
        ? refusal
        : explain(index, from);
  }

  /** One pass over the candidates of {@code demand}, whose allocations begin at {@code from}. */
  private @Nullable Refusal choose(Demand demand, int from, boolean forces) {
    Refusal refusal = null;
    exhausted = 0;
    closed = 0;
    missing = 0;
    int until = from + demand.distinct();
    for (int i = 0; refusal == null && madeCount < until && i < demand.pools().size(); i++) {
      Key key = demand.pools().get(i);
      refusal = isChosen(key, from) ? null : tryCandidate(key, demand.amounts(), forces);
    }
    return refusal;
  }

  private boolean isChosen(Key key, int from) {
    for (int i = from; i < madeCount; i++) {
      if (made[i].pool().equals(key)) {
        return true;
      }
    }
    return false;
  }

  private @Nullable Refusal tryCandidate(Key key, Amounts amounts, boolean forces) {
    Write last = writes.find(key);
    if (!(last.state() instanceof KeyState.Pool(ResourcePool pool))) {
      missing++;
      return null;
    }
    boolean fits = !pool.isClosed() && pools.tryAllocate(last, pool, amounts);
    if (!fits && !forces && !renew(key, pool, amounts)) {
      closed += pool.isClosed() ? 1 : 0;
      exhausted += pool.isClosed() ? 0 : 1;
      return null;
    }
    made[madeCount++] = new Allocation(key, amounts);
    return fits ? null : pools.force(last, pool, amounts);
  }

  /** Whether what the row had of {@code pool} entitles it to {@code amounts}. */
  private boolean renew(Key key, ResourcePool pool, Amounts amounts) {
    if (!held.containsKey(key)) {
      return false;
    }
    if (!present.level().isAtLeast(FeatureLevel.V0_8)) {
      return pool.shortageOf(amounts) == null && renewOne(key, amounts);
    }
    Amounts more = increase(key, pool, amounts);
    return pool.isClosed() ? more.dimensions() == 0 : pool.shortageOf(more) == null;
  }

  private boolean renewOne(Key pool, Amounts amounts) {
    for (int i = 0; i < renewable.size(); i++) {
      if (renewable.get(i).pool().equals(pool) && renewable.get(i).amounts().covers(amounts)) {
        renewable.remove(i);
        return true;
      }
    }
    return false;
  }

  /** Those of {@code amounts} with which the row would hold more of the pool than it had. */
  private Amounts increase(Key key, ResourcePool pool, Amounts amounts) {
    ResourcePool earlier = held.get(key);
    return earlier == null ? amounts : pool.raisingAbove(earlier, amounts);
  }

  private Refusal explain(int index, int from) {
    Demand demand = demands.get(index);
    if (!present.level().isAtLeast(FeatureLevel.V0_8)) {
      return refusalOf(demand.pools().getFirst(), demand.amounts());
    }
    UnmetDemand.Candidates failed = new UnmetDemand.Candidates(exhausted, closed, missing);
    Key example = demand.pools().getFirst();
    for (int i = 1; isChosen(example, from) || problemOf(example) != failed.mainProblem(); i++) {
      example = demand.pools().get(i);
    }
    Refusal.OnPool refusal = refusalOf(example, demand.amounts());
    return refusal.withUnmet(
        new UnmetDemand(row, index, 0, failed, taken(example, refusal.dimension())));
  }

  /** Why a candidate was not chosen. */
  private PoolProblem problemOf(Key key) {
    if (!(writes.find(key).state() instanceof KeyState.Pool(ResourcePool pool))) {
      return PoolProblem.MISSING;
    }
    return pool.isClosed() ? PoolProblem.CLOSED : PoolProblem.EXHAUSTED;
  }

  private Refusal.OnPool refusalOf(Key key, Amounts amounts) {
    return writes.find(key).state() instanceof KeyState.Pool(ResourcePool pool)
            && !pool.isClosed()
            && pool.shortageOf(increase(key, pool, amounts))
                instanceof Shortage(String dimension, long wanted, long free)
        ? new Refusal.OnPool(
            key, PoolProblem.EXHAUSTED, dimension, wanted - free, Math.max(0, free))
        : new Refusal.OnPool(key, problemOf(key));
  }

  /** By how much the transaction has raised a use so far. */
  private long taken(Key key, String dimension) {
    Write written = writes.written(key);
    if (written == null) {
      return 0;
    }
    VersionHeader before = present.header(key);
    long usedBefore = before == null ? 0 : useOf(before.state(), dimension);
    return Math.max(0, useOf(written.state(), dimension) - usedBefore);
  }

  private static long useOf(KeyState state, String dimension) {
    return state instanceof KeyState.Pool(ResourcePool pool) ? pool.used(dimension) : 0;
  }
}
