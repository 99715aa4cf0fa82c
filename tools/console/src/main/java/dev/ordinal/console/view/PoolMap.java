package dev.ordinal.console.view;

import com.google.common.base.CharMatcher;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.Pool;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Resource pools as the cells of a map, in the order of their keys.
 *
 * @param resources the sums of the first resources, in the order of their names
 * @param more whether further pools are left out, also of the sums
 */
public record PoolMap(long allocations, List<Resource> resources, Cells cells, boolean more) {
  /** A cell takes about the length of its key, and a page reads all cells again and again. */
  public static final int POOLS_MAX = 20_000;

  private static final int RESOURCES_MAX = 6;

  /** A dimension, or numbered devices together. Sums of amounts can exceed a {@code long}. */
  public record Resource(String name, double used, double total) {
    private Resource plus(Resource other) {
      return new Resource(name, used + other.used, total + other.total);
    }
  }

  /**
   * Lays out the map.
   *
   * @param filling the resource that fills the cells; empty: the fullest one of each pool
   */
  public static PoolMap of(List<Map.Entry<Key, Pool>> pools, String filling) {
    SortedMap<String, Resource> sums = new TreeMap<>();
    List<String> ids = new ArrayList<>();
    List<Integer> percents = new ArrayList<>();
    StringBuilder marks = new StringBuilder();
    long allocations = 0;
    for (Map.Entry<Key, Pool> each : pools.subList(0, Math.min(pools.size(), POOLS_MAX))) {
      Pool pool = each.getValue();
      Collection<Resource> resources = resources(pool);
      resources.forEach(resource -> sums.merge(resource.name(), resource, Resource::plus));
      allocations += pool.allocations();
      ids.add(KeyNames.of(each.getKey()));
      percents.add(percent(resources, filling));
      marks.append(mark(pool));
    }
    return new PoolMap(
        allocations,
        sums.values().stream().limit(RESOURCES_MAX).toList(),
        new Cells(ids, percents, marks.toString()),
        pools.size() > POOLS_MAX);
  }

  /**
   * Devices are numbered from 0, so {@code gpu0} and {@code gpu1} are summed, but not {@code a100}.
   */
  private static Collection<Resource> resources(Pool pool) {
    Map<String, Resource> resources = new HashMap<>();
    List<String> dimensions = pool.dimensions();
    Amounts used = pool.used();
    Amounts capacity = pool.capacity();
    for (String dimension : dimensions) {
      String kind = CharMatcher.inRange('0', '9').trimTrailingFrom(dimension);
      String name = !kind.isEmpty() && dimensions.contains(kind + "0") ? kind : dimension;
      resources.merge(
          name,
          new Resource(name, (double) used.get(dimension), (double) capacity.get(dimension)),
          Resource::plus);
    }
    return resources.values();
  }

  private static int percent(Collection<Resource> resources, String filling) {
    return resources.stream()
        .filter(each -> filling.isEmpty() || each.name().equals(filling))
        .mapToInt(
            each -> each.used() > each.total() ? 100 : Cells.percent(each.used(), each.total()))
        .max()
        .orElse(0);
  }

  /** Overcommitted (X), closed like a Draining machine, or Active. */
  private static char mark(Pool pool) {
    if (pool.isOvercommitted()) {
      return 'X';
    }
    return pool.isClosed() ? 'D' : 'A';
  }
}
