package dev.ordinal.cli.undo;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Value;
import java.math.BigInteger;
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
  /** Covers the tags, lengths and numbers of one operation and its guard. */
  private static final int OVERHEAD_BYTES = 128;

  KeyWrite(KeyDifference difference) {
    this(difference, Map.of());
  }

  PoolPlan planOf(Key pool) {
    return plans.getOrDefault(pool, PoolPlan.UNREAD);
  }

  /** The pools that it opens or enlarges, only while it allocates. */
  Map<Key, KeyContent> adjustedPools() {
    Map<Key, KeyContent> adjusted = new TreeMap<>();
    for (Key pool : KeyContent.heldPools(difference.after())) {
      PoolPlan plan = planOf(pool);
      if (plan.target() != null && !keeps(pool) && (plan.isClosed() || !raised(pool).isEmpty())) {
        adjusted.put(pool, plan.target());
      }
    }
    return adjusted;
  }

  /** The capacities that {@code pool} needs to accept the row's reservation. */
  private Map<String, Long> raised(Key pool) {
    return KeyContent.reserves(difference.after())
        ? planOf(pool).reserving().beyondCapacity().toMap()
        : Map.of();
  }

  /** Whether it reserves a pool together with other rows. */
  boolean sharesReservation() {
    return KeyContent.allocations(difference.after()).stream()
        .anyMatch(
            each -> KeyContent.isReservation(each) && planOf(each.pool()).reserving().isShared());
  }

  List<Operation> operations() {
    List<Operation> all = new ArrayList<>();
    List<Operation> afterwards = new ArrayList<>();
    for (Key pool : adjustedPools().keySet()) {
      PoolPlan plan = planOf(pool);
      if (plan.isClosed()) {
        all.add(Operation.openPool(pool));
        afterwards.add(Operation.closePool(pool));
      }
      raised(pool)
          .forEach((name, amount) -> {
            all.add(Operation.setCapacity(pool, name, amount));
            afterwards.add(Operation.setCapacity(pool, name, plan.capacity(name)));
          });
    }
    if (deletesFirst()) {
      all.add(Operation.delete(difference.key()));
    }
    switch (content(difference.after())) {
      case null -> {}
      case Counter counter -> all.addAll(setCounter(counter));
      case Value value -> {
        Pool pool = KeyContent.pool(difference.after());
        all.addAll(pool == null ? List.of(put(value, tenure())) : setPool(pool));
      }
    }
    all.addAll(afterwards);
    return all;
  }

  /** A counter is changed in place, because its deletion would void its claims. */
  private List<Operation> setCounter(Counter counter) {
    Key key = difference.key();
    if (!(content(difference.before()) instanceof Counter old)) {
      return List.of(Operation.createCounter(key, counter));
    }
    List<Operation> all = new ArrayList<>();
    if (old.low() != counter.low() || old.high() != counter.high()) {
      all.add(Operation.setBounds(key, Long.MIN_VALUE, Long.MAX_VALUE));
    }
    // Two values can be further apart than one addition reaches.
    BigInteger left = BigInteger.valueOf(counter.value()).subtract(BigInteger.valueOf(old.value()));
    while (left.signum() != 0) {
      long step = left.abs().min(BigInteger.valueOf(Long.MAX_VALUE)).longValue() * left.signum();
      all.add(Operation.add(key, step));
      left = left.subtract(BigInteger.valueOf(step));
    }
    // Unlike an addition, this conflicts with another client's write.
    all.add(Operation.setBounds(key, counter.low(), counter.high()));
    return List.copyOf(all);
  }

  /** Only a key of the same kind can be changed: a value, a counter or a pool. */
  private boolean deletesFirst() {
    return difference.before() != null
        && !(content(difference.before()) instanceof Counter
            && content(difference.after()) instanceof Counter)
        && !(content(difference.before()) instanceof Value
            && content(difference.after()) instanceof Value
            && (KeyContent.pool(difference.before()) == null)
                == (KeyContent.pool(difference.after()) == null));
  }

  private List<Operation> setPool(Pool pool) {
    Key key = difference.key();
    Pool old = KeyContent.pool(difference.before());
    List<Operation> all = new ArrayList<>();
    Map<String, String> oldLabels = old == null ? Map.of() : old.labels();
    // Old labels go first and new ones come last, so the pool stays within its limits.
    Map<String, String> removed = without(oldLabels, pool.labels());
    if (!removed.isEmpty()) {
      all.add(Operation.unlabelPool(key, removed.keySet().toArray(String[]::new)));
    }
    if (old == null) {
      all.add(Operation.createPool(key, pool.capacity()));
    } else if (!planOf(key).exceeded().isEmpty()) {
      // Unlike a resize, these may go below the use. Old dimensions go before new ones come.
      Stream.concat(old.dimensions().stream(), pool.dimensions().stream())
          .distinct()
          .filter(name -> old.capacity().get(name) != pool.capacity().get(name))
          .forEach(name -> all.add(Operation.setCapacity(key, name, pool.capacity().get(name))));
    } else {
      all.add(Operation.resizePool(key, pool.capacity()));
    }
    Map<String, String> added = without(pool.labels(), oldLabels);
    if (!added.isEmpty()) {
      all.add(Operation.labelPool(key, added));
    }
    boolean wasClosed = old != null && old.isClosed();
    if (wasClosed != pool.isClosed()) {
      all.add(wasClosed ? Operation.openPool(key) : Operation.closePool(key));
    }
    return all;
  }

  private static Map<String, String> without(
      Map<String, String> labels, Map<String, String> others) {
    Map<String, String> rest = new TreeMap<>(labels);
    others.forEach(rest::remove);
    return rest;
  }

  private Tenure tenure() {
    KeyContent after = difference.after();
    if (after == null || after.isPermanent()) {
      return Tenure.forever();
    }
    return after.hasLease()
        ? new Tenure.Leased(after.lease())
        : new Tenure.Limited(after.ttlMillis());
  }

  private Operation put(Value value, Tenure tenure) {
    if (!difference.changesAllocations()) {
      return Operation.put(difference.key(), value, tenure);
    }
    Demand[] demands =
        KeyContent.allocations(difference.after()).stream()
            .map(this::demand)
            .toArray(Demand[]::new);
    return Operation.allocate(difference.key(), value, tenure, demands);
  }

  private Demand demand(Allocation wanted) {
    Key pool = wanted.pool();
    boolean exceeds =
        planOf(pool).exceeded().stream().anyMatch(name -> wanted.amounts().get(name) > 0);
    Demand demand = wanted.demand();
    return exceeds && !demand.isReserving() && !keeps(pool) ? demand.forced() : demand;
  }

  /** A row may keep its part without forcing or opening the pool, which need the right to write. */
  private boolean keeps(Key pool) {
    List<Allocation> held = KeyContent.heldOf(pool, difference.before());
    return held.stream()
        .filter(each -> !KeyContent.isReservation(each))
        .toList()
        .equals(KeyContent.heldOf(pool, difference.after()));
  }

  /** The pools that it may change. */
  Set<Key> pools() {
    Set<Key> pools = new HashSet<>(KeyContent.heldPools(difference.before()));
    pools.addAll(KeyContent.heldPools(difference.after()));
    if (difference.isOfPool()) {
      pools.add(difference.key());
    }
    return pools;
  }

  /** An upper bound for the size of its guard and {@code operations}. */
  long bytes(List<Operation> operations) {
    long bytes = (long) size(content(difference.before())) + size(content(difference.after()));
    for (Operation operation : operations) {
      bytes += OVERHEAD_BYTES + 2L * operation.key().toBytes().length;
      if (operation instanceof Operation.LabelPool(_, var labels, var removed)) {
        // That also keeps a transaction within the limit on their number.
        bytes += (long) OVERHEAD_BYTES * (labels.size() + removed.size());
      }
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
