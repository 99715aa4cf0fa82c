package dev.ordinal.chaos.history;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** Meets the demands of one alternative. Its methods return whether they were met. */
final class DraftDemands {
  private final DraftRows start;
  private final DraftRows rows;
  private final boolean postpones;
  private final boolean forces;
  private final Map<String, Wanted> postponed = new LinkedHashMap<>();
  private final Map<String, List<String>> placements = new TreeMap<>();
  private final Set<String> reservedPools = new HashSet<>();

  /** What {@code row} asks for, and what it has given up for that. */
  private record Wanted(
      String row,
      List<SeenDemand> demands,
      List<SeenAllocation> freed,
      List<SeenAllocation> made) {}

  /** {@code start} stays as it was before the alternative. */
  DraftDemands(DraftRows start, DraftRows rows, boolean postpones, Option option) {
    this.start = start;
    this.rows = rows;
    this.postpones = postpones;
    this.forces =
        option.changes().stream()
            .flatMap(change -> change.demands().stream())
            .anyMatch(demand -> demand.kind() == SeenDemand.Kind.FORCED);
  }

  Map<String, List<String>> placements() {
    return placements;
  }

  /** Replaces the allocations that {@code row} has from the pools in {@code replaced}. */
  boolean allocate(String row, List<SeenDemand> demands, Range replaced) {
    List<SeenAllocation> kept = new ArrayList<>(rows.heldBy(row));
    List<SeenAllocation> freed = kept.stream().filter(it -> replaced.contains(it.pool())).toList();
    kept.removeAll(freed);
    rows.hold(row, kept);
    placements.put(row, List.of());
    postponed.remove(row);
    postponed.put(row, new Wanted(row, demands, freed, new ArrayList<>()));
    return postpones || meetPostponed(Range.of(row));
  }

  /** Drops the postponed demands of rows that no longer exist. */
  void dropDeleted() {
    postponed.keySet().removeIf(row -> rows.content(row) == null);
  }

  boolean meetPostponed(Range range) {
    return postponed.keySet().stream().filter(range::contains).toList().stream()
        .map(row -> Objects.requireNonNull(postponed.remove(row)))
        .allMatch(wanted -> wanted.demands.stream().allMatch(demand -> meet(wanted, demand)));
  }

  private boolean meet(Wanted wanted, SeenDemand demand) {
    List<String> chosen =
        preferences(wanted, demand).stream()
            .flatMap(preferred -> demand.pools().stream().filter(preferred))
            .distinct()
            .limit(demand.distinct())
            .toList();
    for (String pool : chosen) {
      List<SeenAllocation> held = new ArrayList<>(rows.heldBy(wanted.row));
      held.add(wanted.made.size(), new SeenAllocation(pool, demand.amounts()));
      wanted.made.add(held.get(wanted.made.size()));
      switch (demand.kind()) {
        case EXCLUSIVE -> rows.createName(pool);
        case RESERVING -> reservedPools.add(pool);
        case ORDINARY, FORCED -> {}
      }
      rows.hold(wanted.row, held);
    }
    placements.put(wanted.row, wanted.made.stream().map(SeenAllocation::pool).toList());
    return chosen.size() == demand.distinct();
  }

  private List<Predicate<String>> preferences(Wanted wanted, SeenDemand demand) {
    SeenAmounts amounts = demand.amounts();
    Predicate<String> isPool = key -> rows.content(key) instanceof SeenContent.Pool;
    Predicate<String> admits = isPool.and(key -> admits(key, amounts, credit(wanted, key)));
    Predicate<String> fits = isPool.and(key -> admits(key, amounts, SeenAmounts.NONE));
    Predicate<String> reservable = isPool.and(key -> isReservable(key, amounts));
    return switch (demand.kind()) {
      case ORDINARY -> List.of(fits, admits);
      case FORCED -> List.of(fits, admits, isPool);
      case RESERVING -> List.of(reservable.and(fits), reservable);
      case EXCLUSIVE -> List.of(key -> rows.content(key) == null && rows.heldOf(key).isEmpty());
    };
  }

  private boolean admits(String key, SeenAmounts amounts, SeenAmounts credit) {
    SeenContent.Pool pool = poolOf(key);
    SeenAmounts free = pool.closed() ? SeenAmounts.NONE : pool.capacity().minus(pool.used());
    return free.max(credit).max(SeenAmounts.NONE).covers(amounts);
  }

  private boolean isReservable(String key, SeenAmounts amounts) {
    SeenAmounts reserved = rows.reservedOf(key);
    return !poolOf(key).closed()
        && (reserved.equals(SeenAmounts.NONE) || reservedPools.contains(key))
        && poolOf(key).capacity().covers(reserved.plus(amounts).inDimensionsOf(amounts));
  }

  /** What the row may take of a pool without leaving it fuller. */
  private SeenAmounts credit(Wanted wanted, String key) {
    SeenAmounts own =
        DraftRows.reserves(wanted.row, key)
            ? SeenAmounts.NONE
            : sumOf(wanted.freed, key).minus(sumOf(wanted.made, key));
    // No waiting row of the workloads has an ordinary allocation from a pool that can be reserved.
    boolean isShared = !forces && rows.reservedOf(key).equals(SeenAmounts.NONE);
    SeenAmounts all = relief(key);
    if (postpones) {
      return isShared ? all : own.min(all);
    }
    return isShared ? own.max(all) : own;
  }

  /** No alternative of the workloads both allocates from a pool and resizes it. */
  private SeenAmounts relief(String key) {
    return start.content(key) instanceof SeenContent.Pool earlier
        ? earlier
            .used()
            .minus(start.reservedOf(key))
            .minus(poolOf(key).used())
            .plus(rows.reservedOf(key))
        : SeenAmounts.NONE;
  }

  private static SeenAmounts sumOf(List<SeenAllocation> allocations, String pool) {
    return SeenAmounts.sum(allocations.stream().filter(each -> each.pool().equals(pool)).toList());
  }

  private SeenContent.Pool poolOf(String key) {
    return (SeenContent.Pool) Objects.requireNonNull(rows.content(key));
  }
}
