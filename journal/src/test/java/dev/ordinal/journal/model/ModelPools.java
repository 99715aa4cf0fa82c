package dev.ordinal.journal.model;

import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.Shortage;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.settings.FeatureLevel;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.KeyRange;
import dev.ordinal.journal.transaction.Operation;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The operations on pools, on a whole state. A method returns null unless it refuses. The model's
 * few keys reach none of the size limits, so {@code PoolLimitsTest} tests those.
 */
final class ModelPools {
  private final Map<Key, KeyState> rows;
  private final BiConsumer<Key, KeyState> writer;
  private final FeatureLevel level;

  /** {@code writer} puts a pool into {@code rows}, or deletes a name. */
  ModelPools(Map<Key, KeyState> rows, BiConsumer<Key, KeyState> writer, FeatureLevel level) {
    this.level = level;
    this.rows = rows;
    this.writer = writer;
  }

  @Nullable Refusal create(Key key, Amounts capacity) {
    if (rows.containsKey(key)) {
      return new Refusal.OnPool(key, PoolProblem.KEY_EXISTS);
    }
    if (!heldOf(key).isEmpty()) {
      return inUse(key);
    }
    write(key, new ModelPool(ModelPool.numbers(capacity), new TreeMap<>(), false));
    return null;
  }

  @Nullable Refusal change(Key key, @Nullable Amounts capacity, @Nullable Boolean closed) {
    ModelPool pool = ModelPool.of(rows.get(key));
    if (pool == null) {
      return new Refusal.OnPool(key, PoolProblem.MISSING);
    }
    ModelPool next =
        new ModelPool(
            capacity == null ? pool.capacity() : ModelPool.numbers(capacity),
            pool.labels(),
            closed == null ? pool.closed() : closed);
    SortedMap<String, Long> lowered = ModelPool.sum(heldOf(key));
    lowered
        .keySet()
        .removeIf(name ->
            next.capacity().getOrDefault(name, 0L) >= pool.capacity().getOrDefault(name, 0L));
    if (next.shortage(lowered, List.of()) instanceof Shortage(String name, long used, long all)) {
      return new Refusal.OnPool(key, PoolProblem.BELOW_USE, name, used - all, used);
    }
    write(key, next);
    return null;
  }

  @Nullable Refusal setCapacity(Key key, String dimension, long capacity) {
    ModelPool pool = ModelPool.of(rows.get(key));
    if (pool == null) {
      return new Refusal.OnPool(key, PoolProblem.MISSING);
    }
    pool.capacity().put(dimension, capacity);
    write(key, pool);
    return null;
  }

  @Nullable Refusal label(Key key, List<Operation.LabelPool.Change> changes) {
    ModelPool pool = ModelPool.of(rows.get(key));
    if (pool == null) {
      return new Refusal.OnPool(key, PoolProblem.MISSING);
    }
    for (Operation.LabelPool.Change change : changes) {
      if (change.value() == null) {
        pool.labels().remove(change.name());
      } else {
        pool.labels().put(change.name(), change.value());
      }
    }
    write(key, pool);
    return null;
  }

  /** Replaces the allocations of the row {@code key}. */
  @Nullable Refusal allocateAtLevel07(Key key, KeyState.Stored row, List<Demand> demands) {
    List<Allocation> had = new ArrayList<>(row.allocations());
    List<Allocation> made = new ArrayList<>();
    rows.put(key, new KeyState.Stored(row.value()));
    for (Demand demand : demands) {
      Amounts wanted = demand.amounts();
      Optional<Key> chosen =
          demand.pools().stream().filter(pool -> obstacle(pool, wanted, had) == null).findFirst();
      if (chosen.isEmpty()) {
        return obstacle(demand.pools().getFirst(), wanted, had);
      }
      covering(chosen.get(), wanted, had).ifPresent(had::remove);
      made.add(new Allocation(chosen.get(), wanted));
      rows.put(key, new KeyState.Stored(row.value(), made));
    }
    recount(row.allocations());
    recount(made);
    return null;
  }

  private @Nullable Refusal obstacle(Key key, Amounts wanted, List<Allocation> had) {
    ModelPool pool = ModelPool.of(rows.get(key));
    if (pool == null) {
      return new Refusal.OnPool(key, PoolProblem.MISSING);
    }
    if (pool.closed() && covering(key, wanted, had).isEmpty()) {
      return new Refusal.OnPool(key, PoolProblem.CLOSED);
    }
    return pool.shortage(ModelPool.numbers(wanted), heldOf(key))
            instanceof Shortage(String name, long amount, long free)
        ? new Refusal.OnPool(key, PoolProblem.EXHAUSTED, name, amount - free, free)
        : null;
  }

  /** The first of {@code had} with at least {@code wanted} of {@code pool}. */
  private static Optional<Allocation> covering(Key pool, Amounts wanted, List<Allocation> had) {
    return had.stream()
        .filter(each -> each.pool().equals(pool) && covers(each.amounts(), wanted))
        .findFirst();
  }

  private static boolean covers(Amounts amounts, Amounts wanted) {
    Map<String, Long> own = ModelPool.numbers(amounts);
    return ModelPool.numbers(wanted).entrySet().stream()
        .allMatch(each -> each.getValue() <= own.getOrDefault(each.getKey(), 0L));
  }

  /** Writes the pools of allocations that have come or gone, as far as they still exist. */
  void recount(List<Allocation> changed) {
    for (Allocation allocation : changed) {
      ModelPool pool = ModelPool.of(rows.get(allocation.pool()));
      if (pool != null) {
        write(allocation.pool(), pool);
      } else if (ModelPool.NAME.equals(rows.get(allocation.pool()))) {
        boolean isHeld = !heldOf(allocation.pool()).isEmpty();
        writer.accept(allocation.pool(), isHeld ? ModelPool.NAME : KeyState.DELETED);
      }
    }
  }

  /** Refuses a state in which an allocation has no pool. */
  @Nullable Refusal checkOrphans() {
    return allocations(rows)
        .map(Allocation::pool)
        .filter(key -> !(rows.get(key) instanceof KeyState.Pool))
        .min(Comparator.naturalOrder())
        .map(this::inUse)
        .orElse(null);
  }

  private Refusal inUse(Key key) {
    int named = level.isAtLeast(FeatureLevel.V0_8) ? 3 : 0;
    return new Refusal.OnPool(key, PoolProblem.IN_USE, "", 0, heldOf(key).size())
        .withHolders(holders(rows, key, KeyRange.EVERYTHING).stream().limit(named).toList());
  }

  static List<Key> holders(Map<Key, KeyState> state, Key pool, KeyRange range) {
    return state.entrySet().stream()
        .filter(row -> !heldOf(pool, List.of(row.getValue())).isEmpty())
        .map(Map.Entry::getKey)
        .filter(range::contains)
        .sorted()
        .toList();
  }

  private void write(Key key, ModelPool pool) {
    List<Amounts> reserved = ofKind(Allocation.Kind.RESERVATION, key, allocations(rows));
    writer.accept(key, new KeyState.Pool(pool.holding(heldOf(key), reserved)));
  }

  private List<Amounts> heldOf(Key pool) {
    return heldOf(pool, rows.values());
  }

  static List<Amounts> heldOf(Key pool, Collection<? extends KeyState> by) {
    return by.stream()
        .flatMap(row -> row.allocations().stream())
        .filter(each -> each.pool().equals(pool))
        .map(Allocation::amounts)
        .toList();
  }

  static List<Amounts> ofKind(Allocation.Kind kind, Key pool, Stream<Allocation> all) {
    return all.filter(each -> each.kind() == kind && each.pool().equals(pool))
        .map(Allocation::amounts)
        .toList();
  }

  static Stream<Allocation> allocations(Map<Key, KeyState> state) {
    return state.values().stream().flatMap(row -> row.allocations().stream());
  }
}
