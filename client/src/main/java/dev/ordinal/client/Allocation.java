package dev.ordinal.client;

/**
 * What a row holds of a pool, until the row is deleted or allocates again.
 *
 * @param pool the key of the pool, or the exclusive name
 * @param amounts {@link Amounts#NONE} for a name
 */
public record Allocation(Key pool, Amounts amounts, Kind kind) {
  /** What is held. */
  public enum Kind {
    /** Capacity, from an ordinary or a forced demand. */
    ORDINARY,
    /** A claim on the pool's next free capacity; see {@link Demand#reserving}. */
    RESERVATION,
    /** An exclusive name; see {@link Demand#exclusive(java.util.List)}. */
    NAME
  }

  /** A demand for the same allocation. It is never forced, so it needs free capacity. */
  public Demand demand() {
    return switch (kind) {
      case ORDINARY -> Demand.of(amounts, pool);
      case RESERVATION -> Demand.of(amounts, pool).reserving();
      case NAME -> Demand.exclusive(pool);
    };
  }
}
