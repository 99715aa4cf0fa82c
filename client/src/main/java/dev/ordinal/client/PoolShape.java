package dev.ordinal.client;

import java.util.Arrays;

/** What allocations do not change about a pool. Pools may share one. Immutable. */
final class PoolShape {
  private final String[] names;
  private final long[] capacities;
  private final boolean isClosed;

  /** Takes the arrays over. The names are ascending. */
  PoolShape(String[] names, long[] capacities, boolean isClosed) {
    this.names = names;
    this.capacities = capacities;
    this.isClosed = isClosed;
  }

  int dimensions() {
    return names.length;
  }

  String name(int dimension) {
    return names[dimension];
  }

  long capacity(int dimension) {
    return capacities[dimension];
  }

  Amounts capacity() {
    return amounts(capacities);
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Takes over an amount for each dimension. */
  Amounts amounts(long[] byDimension) {
    return new Amounts(names, byDimension);
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof PoolShape shape
        && isClosed == shape.isClosed
        && Arrays.equals(capacities, shape.capacities)
        && Arrays.equals(names, shape.names);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(names) + Arrays.hashCode(capacities);
  }
}
