package dev.ordinal.console.view;

import com.google.common.base.CharMatcher;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.Pool;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Resource pools as the cells of a map, in the order of their keys. A reservation is no use.
 *
 * @param resources the sums of the first resources, in the order of their names
 * @param otherResources how many resources are left out
 * @param filling the resource that fills the cells; empty: the fullest one of each pool
 * @param measures for each cell, the resource that fills it; empty if the pool has none
 * @param frees for each cell, what is free of that resource; -1 if it has no limit
 * @param more whether further pools are left out, also of the sums
 */
public record PoolMap(
    long allocations,
    List<Resource> resources,
    int otherResources,
    String filling,
    Cells cells,
    List<String> measures,
    List<Double> frees,
    boolean more) {
  /** A cell takes about the length of its key, and a page reads all cells again and again. */
  public static final int POOLS_MAX = 20_000;

  static final int RESOURCES_MAX = 64;

  private static final double NO_LIMIT = -1;

  /**
   * A dimension, or numbered devices together. Sums of amounts can exceed a {@code long}.
   *
   * @param used of the {@code total}, without what is reserved
   * @param unlimited how many of the summed capacities have no limit. They are not in the total
   * @param usedUnlimited what is used of those
   */
  public record Resource(
      String name,
      double used,
      double reserved,
      double free,
      double total,
      int unlimited,
      double usedUnlimited) {
    private Resource plus(Resource other) {
      return new Resource(
          name,
          used + other.used,
          reserved + other.reserved,
          free + other.free,
          total + other.total,
          unlimited + other.unlimited,
          usedUnlimited + other.usedUnlimited);
    }

    private int percent() {
      return used > total ? 100 : Cells.percent(used, total);
    }

    private double left() {
      return unlimited > 0 ? NO_LIMIT : free;
    }
  }

  /**
   * Lays out the map.
   *
   * @param wanted the resource that should fill the cells, if any of the pools has it
   */
  public static PoolMap of(List<Map.Entry<Key, Pool>> all, String wanted) {
    List<Map.Entry<Key, Pool>> pools = all.subList(0, Math.min(all.size(), POOLS_MAX));
    List<Collection<Resource>> held =
        pools.stream().map(each -> resources(each.getValue())).toList();
    SortedMap<String, Resource> sums = new TreeMap<>();
    held.forEach(own -> own.forEach(each -> sums.merge(each.name(), each, Resource::plus)));
    String filling = sums.containsKey(wanted) ? wanted : "";
    List<Integer> percents = new ArrayList<>();
    List<String> measures = new ArrayList<>();
    List<Double> frees = new ArrayList<>();
    StringBuilder marks = new StringBuilder();
    for (int i = 0; i < pools.size(); i++) {
      Optional<Resource> measure = measure(held.get(i), filling);
      percents.add(measure.map(Resource::percent).orElse(0));
      measures.add(measure.map(Resource::name).orElse(""));
      frees.add(measure.map(Resource::left).orElse(0.0));
      marks.append(measure.isEmpty() && !filling.isEmpty() ? 'O' : mark(pools.get(i).getValue()));
    }
    List<String> ids = pools.stream().map(each -> KeyNames.of(each.getKey())).toList();
    return new PoolMap(
        pools.stream().mapToLong(each -> each.getValue().allocations()).sum(),
        sums.values().stream().limit(RESOURCES_MAX).toList(),
        Math.max(0, sums.size() - RESOURCES_MAX),
        filling,
        new Cells(ids, percents, marks.toString()),
        measures,
        frees,
        all.size() > POOLS_MAX);
  }

  /**
   * Devices are numbered from 0, so {@code gpu0} and {@code gpu1} are summed, but not {@code a100}.
   */
  private static Collection<Resource> resources(Pool pool) {
    Map<String, Resource> resources = new TreeMap<>();
    List<String> dimensions = pool.dimensions();
    Amounts taken = pool.used();
    Amounts reservation = pool.reserved();
    Amounts capacities = pool.capacity();
    for (String dimension : dimensions) {
      String kind = CharMatcher.inRange('0', '9').trimTrailingFrom(dimension);
      String name = !kind.isEmpty() && dimensions.contains(kind + "0") ? kind : dimension;
      double reserved = (double) reservation.get(dimension);
      double used = (double) (taken.get(dimension) - reservation.get(dimension));
      long capacity = capacities.get(dimension);
      resources.merge(
          name,
          ShownPool.isUnlimited(capacity)
              ? new Resource(name, 0, reserved, 0, 0, 1, used)
              : new Resource(
                  name, used, reserved, (double) pool.free(dimension), (double) capacity, 0, 0),
          Resource::plus);
    }
    return resources.values();
  }

  /** Of equally full resources, one with a limit says more. */
  private static Optional<Resource> measure(Collection<Resource> resources, String filling) {
    return resources.stream()
        .filter(each -> filling.isEmpty() || each.name().equals(filling))
        .max(
            Comparator.comparingInt(Resource::percent).thenComparingInt(each -> -each.unlimited()));
  }

  /** Overcommitted (X), closed like a Draining machine, Reserved, or Active. */
  private static char mark(Pool pool) {
    if (pool.isOvercommitted()) {
      return 'X';
    } else if (pool.isClosed()) {
      return 'D';
    }
    return pool.isReserved() ? 'R' : 'A';
  }
}
