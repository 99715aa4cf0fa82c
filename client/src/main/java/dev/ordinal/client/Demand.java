package dev.ordinal.client;

import java.util.List;

/**
 * Requests {@code amounts} from the first of {@code pools} with enough free capacity. The store
 * skips a key that is not a pool. If no candidate fits, even a closed or overcommitted pool gives
 * what the same alternative frees of it.
 */
public record Demand(Amounts amounts, List<Key> pools) implements AllocationRequest {
  /** The most allocations of one row. A store below feature level 0.8 accepts 4. */
  public static final int PER_ROW_MAX = 32;

  public Demand {
    pools = List.copyOf(pools);
    if (pools.isEmpty()) {
      throw new IllegalArgumentException(
          "the demand for '%s' names no pool; it needs at least one".formatted(amounts));
    }
  }

  /** {@code pools} are in order of preference. */
  public static Demand of(Amounts amounts, List<Key> pools) {
    return new Demand(amounts, pools);
  }

  /** {@code pools} are in order of preference. */
  public static Demand of(Amounts amounts, Key... pools) {
    return new Demand(amounts, List.of(pools));
  }

  /**
   * Asks for the first of {@code names} that no row holds, such as a port of a machine. A name is a
   * key that exists only while it is held, so nobody creates or removes it. It needs the right
   * {@code allocate} on the names, and feature level 0.9.
   */
  public static AllocationRequest exclusive(List<Key> names) {
    return DemandWithOptions.of(of(Amounts.NONE, names)).as(DemandWithOptions.Kind.EXCLUSIVE);
  }

  /** See {@link #exclusive(List)}. */
  public static AllocationRequest exclusive(Key... names) {
    return exclusive(List.of(names));
  }
}
