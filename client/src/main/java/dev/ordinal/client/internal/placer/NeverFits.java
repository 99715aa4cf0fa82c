package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Key;
import dev.ordinal.client.PoolRefusal;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Proves that tasks would not fit even if all pools were open and empty, and says why. Packing is
 * hard in general, so it only counts. That is exact for a gang of equal tasks with one bottleneck.
 */
final class NeverFits {
  private NeverFits() {}

  static Optional<String> onMachines(List<Task> tasks, Machines machines, Obstacles known) {
    return tasks.stream()
        .map(Task::size)
        .distinct()
        .flatMap(size -> forSize(size, tasks, machines, known).stream())
        .findFirst()
        .or(() -> forLocalNames(tasks, machines));
  }

  /** Counts how many of the tasks that have at least {@code size} the machines could hold. */
  private static Optional<String> forSize(
      Amounts size, List<Task> tasks, Machines machines, Obstacles known) {
    List<Task> large = tasks.stream().filter(task -> task.size().covers(size)).toList();
    Set<String> unknown = new TreeSet<>(size.toMap().keySet());
    long places = 0;
    int usable = 0;
    for (int i = 0; places < large.size() && i < machines.size(); i++) {
      Key key = machines.key(i);
      Amounts capacity = machines.pool(i).capacity();
      unknown.removeIf(name -> capacity.get(name) > 0);
      if (large.stream().anyMatch(task -> task.allows(key) && !known.isHopeless(task, key))) {
        usable++;
        places += Math.min(large.size(), timesWithin(size, capacity));
      }
    }
    if (places >= large.size()) {
      return Optional.empty();
    }
    String need =
        large.size() == 1
            ? "%s needs %s".formatted(large.get(0).key(), size)
            : "%d tasks need at least %s each".formatted(large.size(), size);
    if (machines.size() == 0) {
      return Optional.of(need + ", but the placer's prefixes have no pool");
    }
    return Optional.of(
        unknown.isEmpty()
            ? "%s, but the eligible machines (%d of %d) have capacity for %d"
                .formatted(need, usable, machines.size(), places)
            : "%s, but no machine has any %s".formatted(need, String.join(" or ", unknown)));
  }

  private static long timesWithin(Amounts size, Amounts capacity) {
    return size.toMap().entrySet().stream()
        .mapToLong(each -> capacity.get(each.getKey()) / each.getValue())
        .min()
        .orElse(Long.MAX_VALUE);
  }

  /** Compares the tasks' first demands for names with all their candidates, and so on. */
  private static Optional<String> forLocalNames(List<Task> tasks, Machines machines) {
    if (tasks.size() == 1 || !tasks.stream().allMatch(Task::hasLocalDemands)) {
      return Optional.empty();
    }
    for (int index = 0; ; index++) {
      Set<Key> names = new HashSet<>();
      for (int i = 0; names.size() < tasks.size() && i < machines.size(); i++) {
        for (Task task : tasks) {
          if (task.allows(machines.key(i))) {
            List<Demand> demands = task.localNames(machines.key(i));
            if (index >= demands.size()) {
              return Optional.empty();
            }
            names.addAll(demands.get(index).pools());
          }
        }
      }
      if (names.size() < tasks.size()) {
        return Optional.of(tooFewNames(tasks.size(), names));
      }
    }
  }

  /** Sums up the demands that the tasks share on the pool or name that {@code why} blames. */
  static Optional<String> inSharedPool(List<Task> tasks, PoolRefusal why) {
    Key pool = why.key();
    List<Demand> demands =
        tasks.stream()
            .flatMap(task -> task.sharedDemands().stream())
            .filter(demand -> demand.pools().contains(pool) && !demand.isForced())
            .toList();
    Set<Key> candidates = new HashSet<>();
    demands.forEach(demand -> candidates.addAll(demand.pools()));
    if (demands.stream().allMatch(Demand::isExclusive)) {
      int needed = demands.stream().mapToInt(Demand::count).sum();
      return needed > candidates.size()
          ? Optional.of(tooFewNames(needed, candidates))
          : Optional.empty();
    }
    String dimension = why.dimension();
    long capacity = why.unmetDemand().orElseThrow().capacity();
    if (candidates.size() > 1 || dimension.isEmpty() || capacity == 0) {
      return Optional.empty();
    }
    long left = capacity;
    for (Demand demand : demands) {
      left -= demand.amounts().get(dimension);
      if (left < 0) {
        return Optional.of(
            "together, the demands on %s exceed its capacity of %d %s"
                .formatted(pool, capacity, dimension));
      }
    }
    return Optional.empty();
  }

  private static String tooFewNames(int needed, Set<Key> names) {
    return "%d different names are needed, but the demands list only %d, such as %s"
        .formatted(needed, names.size(), new TreeSet<>(names).first());
  }
}
