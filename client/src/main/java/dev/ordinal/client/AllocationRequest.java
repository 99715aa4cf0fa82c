package dev.ordinal.client;

import java.util.List;

/**
 * A {@link Demand}, with or without options. Start with {@link Demand#of(Amounts, Key...)}. The
 * options need feature level 0.8.
 */
public interface AllocationRequest {
  /** What each chosen pool must give. */
  Amounts amounts();

  /** The candidates, in order of preference. */
  List<Key> pools();

  /** How many different candidates must give the amounts; see {@link #distinct}. */
  default int count() {
    return 1;
  }

  /** Whether it may exceed a pool's capacity; see {@link #forced}. */
  default boolean isForced() {
    return false;
  }

  /**
   * A copy that may overcommit a pool. The store still prefers candidates that fit. If there are
   * too few, it charges the first other pools, even if they are full or closed. It needs the right
   * to write all candidates.
   */
  default AllocationRequest forced() {
    return new DemandWithOptions(amounts(), pools(), count(), true);
  }

  /**
   * A copy that takes the amounts from each of the first {@code count} different candidates that
   * fit. The row gets one allocation from each.
   *
   * @throws IllegalArgumentException if {@code count} is below 1, or there are fewer candidates
   */
  default AllocationRequest distinct(int count) {
    long candidates = pools().stream().distinct().count();
    if (count < 1 || count > candidates) {
      throw new IllegalArgumentException(
          "the count must be from 1 to the number of different candidates, %d, but was %d"
              .formatted(candidates, count));
    }
    return new DemandWithOptions(amounts(), pools(), count, isForced());
  }
}
