package dev.ordinal.server.metrics;

import dev.ordinal.journal.pool.ResourcePool;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The use and capacity of some pools, by dimension. */
final class PoolSums {
  /** Each dimension is a time series, and every device may have a dimension of its own. */
  static final int DIMENSIONS_MAX = 64;

  /** The longest names are dropped. A dropped name never returns, so no sum is partial. */
  private final NavigableMap<String, Sum> byDimension =
      new TreeMap<>(Comparator.comparingInt(String::length).thenComparing(String::compareTo));

  private boolean hasAllDimensions = true;

  /** Sums can exceed 64 bits. */
  record Sum(double used, double capacity) {
    Sum plus(Sum other) {
      return new Sum(used + other.used, capacity + other.capacity);
    }
  }

  void add(ResourcePool pool) {
    for (int i = 0; i < pool.dimensions(); i++) {
      Sum own = new Sum((double) pool.used(i), (double) pool.capacity(i));
      byDimension.merge(pool.name(i), own, Sum::plus);
      if (byDimension.size() > DIMENSIONS_MAX) {
        byDimension.pollLastEntry();
        hasAllDimensions = false;
      }
    }
  }

  Map<String, Sum> byDimension() {
    return byDimension;
  }

  boolean hasAllDimensions() {
    return hasAllDimensions;
  }
}
