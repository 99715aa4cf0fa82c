package dev.ordinal.client;

import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * Asks for {@code amounts} from the first of {@code pools} that has enough free capacity. The store
 * skips a key that is not a pool. If no candidate fits, even a closed or overcommitted pool gives
 * what the same alternative frees of it.
 *
 * <pre>{@code
 * Demand machine = Demand.of(Amounts.of("cpu", 500), n1, n2);
 * Demand twoGpus = Demand.of(Amounts.of("shares", 1000), gpus).distinct(2);
 * }</pre>
 *
 * @param amounts what each chosen pool must give
 * @param pools the candidates, in order of preference
 * @param count how many different candidates must give the amounts
 */
public record Demand(Amounts amounts, List<Key> pools, int count, Kind kind) {
  /** The most allocations of one row. */
  public static final int PER_ROW_MAX = 32;

  /** How a demand treats the capacity of its candidates. */
  public enum Kind {
    /** It takes capacity that is free. */
    ORDINARY,
    /** See {@link Demand#forced}. */
    FORCED,
    /** See {@link Demand#reserving}. */
    RESERVING,
    /** See {@link Demand#exclusive(List)}. */
    EXCLUSIVE
  }

  /** Throws {@link IllegalArgumentException} if no store could meet the demand. */
  public Demand {
    pools = List.copyOf(pools);
    if (pools.isEmpty()) {
      throw new IllegalArgumentException(
          "the demand for '%s' names no pool; it needs at least one".formatted(amounts));
    }
    if (count != 1 && (count < 1 || count > Set.copyOf(pools).size())) {
      throw new IllegalArgumentException(
          "the count must be from 1 to the number of different candidates, %d, but was %d"
              .formatted(Set.copyOf(pools).size(), count));
    }
    if (kind == Kind.RESERVING && amounts.equals(Amounts.NONE)) {
      throw new IllegalArgumentException(
          "the reservation in %s has no amounts; name at least one".formatted(pools));
    }
    if (kind == Kind.EXCLUSIVE && !amounts.equals(Amounts.NONE)) {
      throw new IllegalArgumentException(
          "the names %s have no capacity, so leave out '%s'".formatted(pools, amounts));
    }
  }

  /** An ordinary demand on one of {@code pools}, which are in order of preference. */
  public static Demand of(Amounts amounts, List<Key> pools) {
    return new Demand(amounts, pools, 1, Kind.ORDINARY);
  }

  /** See {@link #of(Amounts, List)}. */
  public static Demand of(Amounts amounts, Key... pools) {
    return of(amounts, List.of(pools));
  }

  /**
   * Asks for the first of {@code names} that no row holds, such as a port of a machine. A name is a
   * key that exists only while it is held, so nobody creates or removes it. It needs the right
   * {@code allocate} on the names.
   */
  public static Demand exclusive(List<Key> names) {
    return new Demand(Amounts.NONE, names, 1, Kind.EXCLUSIVE);
  }

  /** See {@link #exclusive(List)}. */
  public static Demand exclusive(Key... names) {
    return exclusive(List.of(names));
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
  public Demand reserving() {
    return as(Kind.RESERVING);
  }

  /**
   * A copy that may overcommit a pool. The store still prefers candidates that fit. If there are
   * too few, it charges the first other pools, even if they are full or closed. It needs the right
   * to write all candidates.
   *
   * @throws IllegalArgumentException if it is reserving or exclusive
   */
  public Demand forced() {
    return as(Kind.FORCED);
  }

  /**
   * A copy that takes the amounts from each of the first {@code count} different candidates that
   * fit. The row gets one allocation from each.
   *
   * @throws IllegalArgumentException if {@code count} is below 1, or there are fewer candidates
   */
  public Demand distinct(int count) {
    return new Demand(amounts, pools, count, kind);
  }

  /** Whether it may exceed a pool's capacity. */
  public boolean isForced() {
    return kind == Kind.FORCED;
  }

  /** Whether it asks for a reservation. */
  public boolean isReserving() {
    return kind == Kind.RESERVING;
  }

  /** Whether its candidates are names. */
  public boolean isExclusive() {
    return kind == Kind.EXCLUSIVE;
  }

  private Demand as(Kind wanted) {
    if (kind != Kind.ORDINARY && kind != wanted) {
      throw new IllegalArgumentException(
          "the demand for %s is %s, so it cannot also be %s"
              .formatted(pools, name(kind), name(wanted)));
    }
    return new Demand(amounts, pools, count, wanted);
  }

  private static String name(Kind kind) {
    return kind.name().toLowerCase(Locale.ROOT);
  }
}
