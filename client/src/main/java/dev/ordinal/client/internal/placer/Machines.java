package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.Pool;
import dev.ordinal.client.PoolWatch;
import dev.ordinal.client.internal.wire.PoolState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleBiFunction;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/** The machines of a view, charged with the ranked tasks that it does not show yet. */
final class Machines {
  private static final int PREFERRED_MAX = 16;

  private record Charge(PlacementCall call, Key machine, Amounts size) {}

  private final RandomGenerator random;
  private final List<Key> keys = new ArrayList<>();
  private final Map<Key, PoolState> shown = new HashMap<>();
  private final List<Charge> charges = new ArrayList<>();

  /** The machines that have charges, with those. */
  private final Map<Key, PoolState> charged = new HashMap<>();

  private PoolWatch.@Nullable View view;

  Machines(RandomGenerator random) {
    this.random = random;
  }

  /** Continues from {@code next}. Returns the machines that are new. */
  List<Key> follow(PoolWatch.View next) {
    List<Key> added = new ArrayList<>();
    int countBefore = shown.size();
    if (view == null) {
      next.pools().forEach((key, pool) -> show(key, pool, added));
    } else if (!next.equals(view)) {
      next.changesSince(view).forEach(change -> show(change.key(), change.after(), added));
    }
    view = next;
    keys.addAll(added);
    if (shown.size() < countBefore + added.size()) {
      keys.removeIf(key -> !has(key));
    }
    charges.removeIf(charge -> !charge.call().takesCapacityAfter(next.order()));
    charged.clear();
    charges.forEach(this::apply);
    return added;
  }

  private void show(Key key, @Nullable Pool pool, List<Key> added) {
    if (pool == null || pool.isName()) {
      shown.remove(key);
    } else if (shown.put(key, (PoolState) pool) == null) {
      added.add(key);
    }
  }

  private void apply(Charge charge) {
    if (has(charge.machine())) {
      charged.put(charge.machine(), pool(charge.machine()).plus(charge.size()));
    }
  }

  boolean has(Key machine) {
    return shown.containsKey(machine);
  }

  private PoolState pool(Key machine) {
    PoolState pool = charged.get(machine);
    return pool == null ? Objects.requireNonNull(shown.get(machine)) : pool;
  }

  /** Runs the functions of {@code task}, and charges it to the machine that it prefers. */
  Choice choose(PlacementCall call, Task task) {
    MachineList allowed =
        task.filter() == null ? task.machines() : MachineList.of(allowedAmong(keys, task));
    if (task.ranking() == null) {
      return new Choice(allowed, List.of());
    }
    List<Key> preferred = best(allowed == null ? keys : allowed.keys(), task, task.ranking());
    if (!preferred.isEmpty()) {
      charges.add(new Charge(call, preferred.getFirst(), task.size()));
      apply(charges.getLast());
    }
    return new Choice(allowed, preferred);
  }

  /**
   * The candidates that pass the task's filter and are named, if any are. None without a filter.
   */
  static List<Key> allowedAmong(List<Key> candidates, Task task) {
    Predicate<Key> filter = task.filter();
    if (filter == null) {
      return List.of();
    }
    List<Key> allowed = new ArrayList<>(candidates);
    if (task.machines() != null) {
      allowed.retainAll(Set.copyOf(task.machines().keys()));
    }
    return allowed.stream().filter(filter).toList();
  }

  /** It begins at a random candidate, which decides among equal ranks. */
  private List<Key> best(List<Key> candidates, Task task, ToDoubleBiFunction<Key, Pool> ranking) {
    List<Key> best = new ArrayList<>(PREFERRED_MAX + 1);
    double[] ranks = new double[PREFERRED_MAX + 1];
    Predicate<Map<String, String>> selector = Selector.parse(task.selector());
    int count = candidates.size();
    int first = count == 0 ? 0 : random.nextInt(count);
    for (int i = 0; i < count; i++) {
      Key machine = candidates.get((first + i) % count);
      PoolState pool = has(machine) ? pool(machine) : null;
      if (pool != null && pool.fits(task.size()) && selector.test(pool.labels())) {
        insert(machine, ranking.applyAsDouble(machine, pool), best, ranks);
      }
    }
    return List.copyOf(best);
  }

  private static void insert(Key machine, double rank, List<Key> best, double[] ranks) {
    int at = best.size();
    for (; at > 0 && Double.compare(rank, ranks[at - 1]) < 0; at--) {
      ranks[at] = ranks[at - 1];
    }
    ranks[at] = rank;
    best.add(at, machine);
    if (best.size() > PREFERRED_MAX) {
      best.removeLast();
    }
  }
}
