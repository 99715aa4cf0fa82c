package dev.ordinal.journal.model;

import dev.ordinal.journal.outcome.PoolProblem;
import dev.ordinal.journal.outcome.Refusal;
import dev.ordinal.journal.outcome.UnmetDemand;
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
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Meets the demands of one row, by the rules of feature level 0.8. */
final class ModelDemands {
  private static final List<PoolProblem> PRECEDENCE =
      List.of(PoolProblem.EXHAUSTED, PoolProblem.CLOSED, PoolProblem.MISSING);

  private final Map<Key, KeyState> before;
  private final Map<Key, KeyState> rows;
  private final Key key;
  private final KeyState.Stored old;
  private KeyState.Stored row;

  ModelDemands(Map<Key, KeyState> before, Map<Key, KeyState> rows, Key key, KeyState.Stored old) {
    this.before = before;
    this.rows = rows;
    this.key = key;
    this.old = old;
    this.row = new KeyState.Stored(old.value());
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
    rows.put(key, row);
    Refusal refusal = null;
    for (int i = 0; refusal == null && i < demands.size(); i++) {
      refusal = meet(i, demands.get(i));
    }
    return refusal;
  }

  private @Nullable Refusal meet(int index, Demand demand) {
    Stream<Key> fitting = demand.pools().stream().filter(pool -> obstacle(pool, demand) == null);
    Stream<Key> forced =
        demand.pools().stream()
            .filter(pool -> demand.forced() && rows.get(pool) instanceof KeyState.Pool);
    List<Key> chosen = Stream.concat(fitting, forced).distinct().limit(demand.distinct()).toList();
    for (Key pool : chosen) {
      for (Map.Entry<String, Long> each : ModelPool.numbers(demand.amounts()).entrySet()) {
        if (each.getValue() > Long.MAX_VALUE - use(pool, each.getKey(), rows.values())) {
          return new Refusal.OnPool(pool, PoolProblem.TOO_LARGE, each.getKey(), 0, 0);
        }
      }
      List<Allocation> more = new ArrayList<>(row.allocations());
      more.add(new Allocation(pool, demand.amounts()));
      row = new KeyState.Stored(row.value(), more);
      rows.put(key, row);
    }
    return chosen.size() == demand.distinct()
        ? null
        : summary(
            demand.pools().stream()
                .filter(pool -> !chosen.contains(pool))
                .map(pool -> explained(index, Objects.requireNonNull(obstacle(pool, demand))))
                .toList());
  }

  private Refusal.@Nullable OnPool obstacle(Key candidate, Demand demand) {
    ModelPool pool = ModelPool.of(rows.get(candidate));
    if (pool == null) {
      return new Refusal.OnPool(candidate, PoolProblem.MISSING);
    }
    SortedMap<String, Long> more = ModelPool.numbers(demand.amounts());
    more.entrySet().removeIf(each -> each.getValue() <= givenBack(candidate, each.getKey()));
    if (pool.closed()
        && (!more.isEmpty() || ModelPools.heldOf(candidate, List.of(old)).isEmpty())) {
      return new Refusal.OnPool(candidate, PoolProblem.CLOSED);
    }
    return pool.shortage(more, ModelPools.heldOf(candidate, rows.values()))
            instanceof Shortage(String name, long amount, long free)
        ? new Refusal.OnPool(
            candidate, PoolProblem.EXHAUSTED, name, amount - free, Math.max(0, free))
        : null;
  }

  private long givenBack(Key pool, String dimension) {
    return use(pool, dimension, List.of(old)) - use(pool, dimension, List.of(row));
  }

  private Refusal.OnPool explained(int index, Refusal.OnPool obstacle) {
    int[] counts = new int[PRECEDENCE.size()];
    counts[PRECEDENCE.indexOf(obstacle.problem())] = 1;
    long taken =
        use(obstacle.key(), obstacle.dimension(), rows.values())
            - use(obstacle.key(), obstacle.dimension(), before.values());
    var failed = new UnmetDemand.Candidates(counts[0], counts[1], counts[2]);
    return obstacle.withUnmet(new UnmetDemand(key, index, 0, failed, Math.max(0, taken)));
  }

  private static long use(Key pool, String dimension, Collection<? extends KeyState> by) {
    return ModelPool.sum(ModelPools.heldOf(pool, by)).getOrDefault(dimension, 0L);
  }
}
