package dev.ordinal.client;

import java.util.List;

/**
 * A {@link Demand}, with or without options. Start with {@link Demand#of(Amounts, Key...)}. The
 * options need feature level 0.8, and reservations and names need 0.9.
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

  /** Whether it asks for a reservation; see {@link #reserving}. */
  default boolean isReserving() {
    return false;
  }

  /** Whether its candidates are names; see {@link Demand#exclusive(List)}. */
  default boolean isExclusive() {
    return false;
  }

  /**
   * A copy that reserves the amounts, whether they are free or not. They count as used at once, so
   * no later demand can take them. The pool must be open, be large enough, and have no reservation
   * from another alternative. The store prefers a candidate in which the amounts are free.
   *
   * <p>The row must have a lease or a time to live. When {@link Pool#isReservationFree} holds,
   * replace the reservation with an ordinary demand. {@link Placer} does all that.
   *
   * @throws IllegalArgumentException if it is forced or exclusive, or asks for no amounts
   */
  default AllocationRequest reserving() {
    return DemandWithOptions.of(this).as(DemandWithOptions.Kind.RESERVING);
  }

  /**
   * A copy that may overcommit a pool. The store still prefers candidates that fit. If there are
   * too few, it charges the first other pools, even if they are full or closed. It needs the right
   * to write all candidates.
   *
   * @throws IllegalArgumentException if it is reserving or exclusive
   */
  default AllocationRequest forced() {
    return DemandWithOptions.of(this).as(DemandWithOptions.Kind.FORCED);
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
    return DemandWithOptions.of(this).times(count);
  }
}
