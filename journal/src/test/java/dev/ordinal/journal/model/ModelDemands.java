package dev.ordinal.journal.model;

import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.outcome.UnmetDemand;
import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.pool.Shortage;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.record.KeyState;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Key;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Meets the demands of one row, by the rules from feature level 0.8 on. */
final class ModelDemands {
  private static final List<PoolProblem> PRECEDENCE =
      List.of(PoolProblem.EXHAUSTED, PoolProblem.CLOSED, PoolProblem.MISSING);

  private final ModelAlternative alternative;
  private final Map<Key, KeyState> rows;
  private final Key key;
  private final List<Allocation> freed;
  private final List<Allocation> made = new ArrayList<>();

  /** The row {@code key} holds only what it keeps, because it has {@code freed} the rest. */
  ModelDemands(
      ModelAlternative alternative, Map<Key, KeyState> rows, Key key, List<Allocation> freed) {
    this.alternative = alternative;
    this.rows = rows;
    this.key = key;
    this.freed = freed;
  }

  List<Allocation> made() {
    return made;
  }

  /** The refusal of a group, from those of all its alternatives. */
  static Refusal ofGroup(List<Refusal> refusals) {
    List<Refusal.OnPool> unmet = new ArrayList<>();
    boolean isLastUnmet = false;
    for (int i = 0; i < refusals.size(); i++) {
      if (refusals.get(i) instanceof Refusal.OnPool each && each.unmet() != null) {
        UnmetDemand it = each.unmet();
        unmet.add(each.withUnmet(it.with(i, it.failed())));
        isLastUnmet = i == refusals.size() - 1;
      }
    }
    return isLastUnmet ? summary(unmet) : refusals.getLast();
  }

  private static Refusal summary(List<Refusal.OnPool> all) {
    Refusal.OnPool main =
        Collections.min(all, Comparator.comparingInt(each -> PRECEDENCE.indexOf(each.problem())));
    UnmetDemand.Candidates failed =
        all.stream()
            .map(each -> Objects.requireNonNull(each.unmet()).failed())
            .reduce(UnmetDemand.Candidates::plus)
            .orElseThrow();
    UnmetDemand unmet = Objects.requireNonNull(main.unmet());
    return main.withUnmet(unmet.with(unmet.alternative(), failed));
  }

  @Nullable Refusal meet(List<Demand> demands) {
    Refusal refusal = null;
    for (int i = 0; refusal == null && i < demands.size(); i++) {
      refusal = meet(i, demands.get(i));
    }
    return refusal;
  }

  private @Nullable Refusal meet(int index, Demand demand) {
    List<Key> chosen =
        preferences(demand).stream()
            .flatMap(wanted -> demand.pools().stream().filter(wanted))
            .distinct()
            .limit(demand.distinct())
            .toList();
    for (Key pool : chosen) {
      for (Map.Entry<String, Long> each : ModelPool.numbers(demand.amounts()).entrySet()) {
        if (each.getValue() > Long.MAX_VALUE - use(pool, each.getKey(), rows.values())) {
          return new Refusal.OnPool(pool, PoolProblem.TOO_LARGE, each.getKey(), 0, 0);
        }
      }
      take(pool, demand);
    }
    return chosen.size() == demand.distinct()
        ? null
        : summary(
            demand.pools().stream()
                .filter(pool -> !chosen.contains(pool))
                .map(pool -> explained(index, demand, pool))
                .toList());
  }

  /** Which candidates it takes first, and which only if those are too few. */
  private List<Predicate<Key>> preferences(Demand demand) {
    Predicate<Key> admitted = pool -> obstacle(pool, demand) == null;
    Predicate<Key> free =
        pool -> !alternative.isAtLevel09 || isFree(pool, ModelPool.numbers(demand.amounts()));
    return switch (demand.kind()) {
      case ORDINARY, RESERVING -> List.of(admitted.and(free), admitted);
      case FORCED ->
          List.of(admitted.and(free), admitted, pool -> ModelPool.of(rows.get(pool)) != null);
      case EXCLUSIVE -> List.of(admitted);
    };
  }

  private boolean isFree(Key candidate, SortedMap<String, Long> amounts) {
    ModelPool pool = Objects.requireNonNull(ModelPool.of(rows.get(candidate)));
    return !pool.closed()
        && pool.shortage(amounts, ModelPools.heldOf(candidate, rows.values())) == null;
  }

  private void take(Key pool, Demand demand) {
    Allocation.Kind kind =
        switch (demand.kind()) {
          case ORDINARY, FORCED -> Allocation.Kind.ORDINARY;
          case RESERVING -> Allocation.Kind.RESERVATION;
          case EXCLUSIVE -> Allocation.Kind.NAME;
        };
    KeyState.Stored row = (KeyState.Stored) Objects.requireNonNull(rows.get(key));
    List<Allocation> all = new ArrayList<>(row.allocations());
    all.add(made.size(), new Allocation(pool, demand.amounts(), kind));
    made.add(all.get(made.size()));
    rows.put(key, new KeyState.Stored(row.value(), all));
    if (kind == Allocation.Kind.NAME) {
      rows.put(pool, ModelPool.NAME);
    } else if (kind == Allocation.Kind.RESERVATION) {
      alternative.reservedPools.add(pool);
    }
  }

  private Refusal.@Nullable OnPool obstacle(Key candidate, Demand demand) {
    Refusal.OnPool taken = new Refusal.OnPool(candidate, PoolProblem.EXHAUSTED, "", 1, 0);
    if (demand.kind() == Demand.Kind.EXCLUSIVE) {
      boolean isHeld = !ModelPools.heldOf(candidate, rows.values()).isEmpty();
      return rows.containsKey(candidate) || isHeld ? taken : null;
    }
    ModelPool pool = ModelPool.of(rows.get(candidate));
    if (pool == null) {
      return new Refusal.OnPool(candidate, PoolProblem.MISSING);
    }
    SortedMap<String, Long> more = wanted(candidate, demand);
    boolean isEmpty = ModelPool.numbers(demand.amounts()).isEmpty();
    if (pool.closed() && (!more.isEmpty() || (isEmpty && !hasLostHolder(candidate)))) {
      return new Refusal.OnPool(candidate, PoolProblem.CLOSED);
    }
    Shortage shortage = tooSmall(candidate, demand);
    if (shortage == null && demand.kind() == Demand.Kind.RESERVING) {
      boolean isOwn =
          reserved(candidate).isEmpty() || alternative.reservedPools.contains(candidate);
      return isOwn && pool.shortage(more, reserved(candidate)) == null ? null : taken;
    }
    shortage =
        shortage != null
            ? shortage
            : pool.shortage(more, ModelPools.heldOf(candidate, rows.values()));
    if (shortage == null) {
      return null;
    }
    String name = shortage.dimension();
    long free = pool.capacity().getOrDefault(name, 0L) - use(candidate, name, rows.values());
    return new Refusal.OnPool(
        candidate, PoolProblem.EXHAUSTED, name, shortage.wanted() - free, Math.max(0, free));
  }

  private @Nullable Shortage tooSmall(Key candidate, Demand demand) {
    ModelPool pool = ModelPool.of(rows.get(candidate));
    return alternative.isAtLevel09 && pool != null
        ? pool.shortage(wanted(candidate, demand), List.of())
        : null;
  }

  /** The dimensions in which the demand would leave the pool fuller. */
  private SortedMap<String, Long> wanted(Key pool, Demand demand) {
    SortedMap<String, Long> more = ModelPool.numbers(demand.amounts());
    if (demand.kind() != Demand.Kind.RESERVING) {
      more.entrySet().removeIf(each -> each.getValue() <= givenBack(pool, each.getKey()));
    }
    return more;
  }

  private long givenBack(Key pool, String dimension) {
    long own = running(pool, dimension, freed.stream()) - running(pool, dimension, made.stream());
    ModelPool earlier = ModelPool.of(alternative.atStart.get(pool));
    ModelPool now = Objects.requireNonNull(ModelPool.of(rows.get(pool)));
    long all =
        earlier == null
                || now.capacity().getOrDefault(dimension, 0L)
                    < earlier.capacity().getOrDefault(dimension, 0L)
            ? 0
            : running(pool, dimension, ModelPools.allocations(alternative.atStart))
                - running(pool, dimension, ModelPools.allocations(rows));
    if (alternative.postpones) {
      return mayTakeFromOthers(pool) ? all : Math.min(own, all);
    }
    return mayTakeFromOthers(pool) ? Math.max(own, all) : own;
  }

  private boolean mayTakeFromOthers(Key pool) {
    return alternative.isAtLevel09
        && !alternative.forces
        && (reserved(pool).isEmpty() || alternative.leftByWaitingRows.contains(pool));
  }

  private boolean hasLostHolder(Key pool) {
    return freed.stream().anyMatch(each -> each.pool().equals(pool))
        || (mayTakeFromOthers(pool)
            && ModelPool.of(alternative.atStart.get(pool)) != null
            && ModelPools.heldOf(pool, rows.values()).size()
                < ModelPools.heldOf(pool, alternative.atStart.values()).size());
  }

  private List<Amounts> reserved(Key pool) {
    return ModelPools.ofKind(Allocation.Kind.RESERVATION, pool, ModelPools.allocations(rows));
  }

  private static long running(Key pool, String dimension, Stream<Allocation> all) {
    return ModelPool.sum(ModelPools.ofKind(Allocation.Kind.ORDINARY, pool, all))
        .getOrDefault(dimension, 0L);
  }

  private Refusal.OnPool explained(int index, Demand demand, Key candidate) {
    Refusal.OnPool obstacle = Objects.requireNonNull(obstacle(candidate, demand));
    int[] counts = new int[PRECEDENCE.size()];
    counts[PRECEDENCE.indexOf(obstacle.problem())] = 1;
    String name = obstacle.dimension();
    long taken =
        use(candidate, name, rows.values())
            - use(candidate, name, alternative.beforeTransaction.values());
    ModelPool pool = ModelPool.of(rows.get(candidate));
    UnmetDemand.Lack lack = null;
    int tooSmall = 0;
    int reserved = 0;
    if (alternative.isAtLevel09
        && pool != null
        && counts[0] == 1
        && demand.kind() != Demand.Kind.EXCLUSIVE) {
      lack =
          new UnmetDemand.Lack(
              ModelPool.numbers(demand.amounts()).getOrDefault(name, 0L),
              pool.capacity().getOrDefault(name, 0L),
              !reserved(candidate).isEmpty());
      tooSmall = tooSmall(candidate, demand) == null ? 0 : 1;
      reserved = lack.isReserved() ? 1 - tooSmall : 0;
    }
    var failed = new UnmetDemand.Candidates(counts[0], counts[1], counts[2], tooSmall, reserved);
    return obstacle.withUnmet(new UnmetDemand(key, index, 0, failed, Math.max(0, taken), lack));
  }

  private static long use(Key pool, String dimension, Collection<? extends KeyState> by) {
    return ModelPool.sum(ModelPools.heldOf(pool, by)).getOrDefault(dimension, 0L);
  }
}
