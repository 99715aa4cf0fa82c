package dev.ordinal.server.metrics;

import dev.ordinal.journal.pool.ResourcePool;
import java.util.Comparator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The use, reservations and capacity of some pools, by dimension. */
final class PoolSums {
  /** Each dimension is a time series, and every device may have a dimension of its own. */
  static final int DIMENSIONS_MAX = 64;

  /** The longest names are dropped. A dropped name never returns, so no sum is partial. */
  private final NavigableMap<String, Sum> byDimension =
      new TreeMap<>(Comparator.comparingInt(String::length).thenComparing(String::compareTo));

  private boolean hasAllDimensions = true;

  /** Sums can exceed 64 bits. {@code used} does not include {@code reserved}. */
  record Sum(double used, double reserved, double capacity) {
    static Sum of(ResourcePool pool, int dimension) {
      long reserved = pool.status().reserved().get(pool.name(dimension));
      long used = pool.used(dimension) - reserved;
      return new Sum((double) used, (double) reserved, (double) pool.capacity(dimension));
    }

    Sum plus(Sum other) {
      return new Sum(used + other.used, reserved + other.reserved, capacity + other.capacity);
    }
  }

  void add(ResourcePool pool) {
    for (int i = 0; i < pool.dimensions(); i++) {
      byDimension.merge(pool.name(i), Sum.of(pool, i), Sum::plus);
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
