package dev.ordinal.cli.undo;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.AllocationRequest;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operations that apply one difference. They always share a transaction.
 *
 * @param plans by pool
 */
record KeyWrite(KeyDifference difference, Map<Key, PoolPlan> plans) {
  /** Covers the tags, lengths and numbers of one key's guards and operations. */
  private static final int OVERHEAD_BYTES = 128;

  KeyWrite(KeyDifference difference) {
    this(difference, Map.of());
  }

  PoolPlan planOf(Key pool) {
    return plans.getOrDefault(pool, PoolPlan.UNREAD);
  }

  /** The closed pools that it allocates from, and opens only meanwhile. */
  Map<Key, KeyContent> closedPools() {
    Map<Key, KeyContent> closed = new TreeMap<>();
    for (Allocation each : KeyContent.allocations(difference.after())) {
      closed.computeIfAbsent(each.pool(), pool -> keeps(pool) ? null : planOf(pool).closed());
    }
    return closed;
  }

  List<Operation> operations() {
    Map<Key, KeyContent> closedPools = closedPools();
    List<Operation> all = new ArrayList<>();
    closedPools.keySet().forEach(pool -> all.add(Operation.openPool(pool)));
    if (deletesFirst()) {
      all.add(Operation.delete(difference.key()));
    }
    switch (content(difference.after())) {
      case null -> {}
      case Counter counter -> all.add(Operation.createCounter(difference.key(), counter));
      case Value value ->
          all.addAll(value.pool().map(this::setPool).orElseGet(() -> List.of(put(value))));
    }
    closedPools.keySet().forEach(pool -> all.add(Operation.closePool(pool)));
    return all;
  }

  /** Only a value can replace a value, and only a pool can change a pool. */
  private boolean deletesFirst() {
    return difference.before() != null
        && !(content(difference.before()) instanceof Value before
            && content(difference.after()) instanceof Value after
            && before.pool().isPresent() == after.pool().isPresent());
  }

  private List<Operation> setPool(Pool pool) {
    Key key = difference.key();
    Pool old = KeyContent.pool(difference.before());
    List<Operation> all = new ArrayList<>();
    if (old == null) {
      all.add(Operation.createPool(key, pool.capacity()));
    } else if (!planOf(key).overcommitted().isEmpty()) {
      // Unlike a resize, these may go below the use. Old dimensions go before new ones come.
      Stream.concat(old.dimensions().stream(), pool.dimensions().stream())
          .distinct()
          .filter(name -> old.capacity().get(name) != pool.capacity().get(name))
          .forEach(name -> all.add(Operation.setCapacity(key, name, pool.capacity().get(name))));
    } else {
      all.add(Operation.resizePool(key, pool.capacity()));
    }
    boolean wasClosed = old != null && old.isClosed();
    if (wasClosed != pool.isClosed()) {
      all.add(wasClosed ? Operation.openPool(key) : Operation.closePool(key));
    }
    return all;
  }

  private Operation put(Value value) {
    if (!difference.changesAllocations()) {
      return Operation.put(difference.key(), value);
    }
    AllocationRequest[] demands =
        value.allocations().stream().map(this::demand).toArray(AllocationRequest[]::new);
    return Operation.allocate(difference.key(), value, demands);
  }

  private AllocationRequest demand(Allocation wanted) {
    Key pool = wanted.pool();
    Demand demand = Demand.of(wanted.amounts(), pool);
    boolean exceeds =
        planOf(pool).overcommitted().stream().anyMatch(name -> wanted.amounts().get(name) > 0);
    return exceeds && !keeps(pool) ? demand.forced() : demand;
  }

  /** A row may keep its part without forcing or opening the pool, which need the right to write. */
  private boolean keeps(Key pool) {
    return KeyContent.heldOf(pool, difference.before())
        .equals(KeyContent.heldOf(pool, difference.after()));
  }

  /** The pools that it may change. */
  Set<Key> pools() {
    Set<Key> pools = new HashSet<>();
    KeyContent.allocations(difference.before()).forEach(each -> pools.add(each.pool()));
    KeyContent.allocations(difference.after()).forEach(each -> pools.add(each.pool()));
    if (difference.isOfPool()) {
      pools.add(difference.key());
    }
    return pools;
  }

  /** An upper bound for the size of its guard and operations. */
  long bytes() {
    long bytes =
        (long) OVERHEAD_BYTES
            + size(content(difference.before()))
            + size(content(difference.after()));
    for (Operation operation : operations()) {
      bytes += 2L * operation.key().toBytes().length;
    }
    for (Allocation each : KeyContent.allocations(difference.after())) {
      bytes += OVERHEAD_BYTES + each.pool().toBytes().length + each.amounts().toString().length();
    }
    return bytes;
  }

  static int size(@Nullable Content content) {
    return content instanceof Value value ? value.size() : 0;
  }

  private static @Nullable Content content(@Nullable KeyContent side) {
    return side == null ? null : side.content();
  }
}
