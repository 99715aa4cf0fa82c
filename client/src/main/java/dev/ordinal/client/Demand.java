package dev.ordinal.client;

import java.util.List;

/**
 * Requests {@code amounts} from the first of {@code pools} with enough free capacity. The store
 * skips a key that is not a pool. It also skips a closed or overcommitted pool, unless the row
 * already held at least these amounts of that pool.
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
}
