package dev.ordinal.client.internal.wire;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Internals;
import java.util.Arrays;
import java.util.Collections;
import java.util.Map;

/** What ordinary allocations do not change about a pool. Pools may share one. Immutable. */
public final class PoolShape {
  /** The reserved amounts of a pool that has no reservation. */
  static final long[] UNRESERVED = {};

  private final String[] names;
  private final long[] capacities;
  private final long[] reserved;
  private final State state;
  private final Map<String, String> labels;

  public enum State {
    OPEN,
    CLOSED,
    NAME;

    public static State of(boolean isClosed, boolean isName) {
      if (isName) {
        return NAME;
      }
      return isClosed ? CLOSED : OPEN;
    }
  }

  /** Takes its arguments over. Names and labels ascend, and {@code reserved} may be empty. */
  public PoolShape(
      String[] names, long[] capacities, long[] reserved, State state, Map<String, String> labels) {
    this.names = names;
    this.capacities = capacities;
    this.reserved = reserved;
    this.state = state;
    this.labels = labels.isEmpty() ? Map.of() : Collections.unmodifiableMap(labels);
  }

  public int dimensions() {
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

  /** Returns -1 if the pool lacks the dimension. */
  int indexOf(String name) {
    for (int i = 0; i < names.length; i++) {
      if (names[i].equals(name)) {
        return i;
      }
    }
    return -1;
  }

  boolean isReserved() {
    return reserved.length > 0;
  }

  long reserved(int dimension) {
    return isReserved() ? reserved[dimension] : 0;
  }

  Amounts reserved() {
    return isReserved() ? amounts(reserved) : Amounts.NONE;
  }

  Map<String, String> labels() {
    return labels;
  }

  State state() {
    return state;
  }

  /** Takes over an amount for each dimension. */
  Amounts amounts(long[] byDimension) {
    return Internals.amounts(names, byDimension);
  }

  @Override
  public boolean equals(Object other) {
    if (other == this) {
      return true; // The versions of a watched pool share their shape.
    }
    return other instanceof PoolShape shape
        && state == shape.state
        && Arrays.equals(reserved, shape.reserved)
        && Arrays.equals(capacities, shape.capacities)
        && Arrays.equals(names, shape.names)
        && labels.equals(shape.labels);
  }

  @Override
  public int hashCode() {
    return 31 * (31 * Arrays.hashCode(names) + Arrays.hashCode(capacities))
        + Arrays.hashCode(reserved)
        + labels.hashCode();
  }
}
