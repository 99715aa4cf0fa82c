package dev.ordinal.client;

/**
 * Why a pool made the store refuse a group. If a demand fit none of its candidates, this describes
 * the first exhausted candidate, or else the first closed one, or else the first one. {@link
 * Outcome#poolRefusal} returns it, and {@link Outcome#poolDiagnosis} has further details.
 *
 * @param key the pool; for the two limits, the row that exceeded them
 * @param dimension empty, with a shortfall of 0, if the problem is not about one
 */
public record PoolRefusal(
    Problem problem, Key key, String dimension, long shortfall, long present) {
  /** What is wrong. */
  public enum Problem {
    /**
     * The dimension has only {@code present} free, which is {@code shortfall} too little. Without a
     * dimension, a name is taken, or another reservation is in the way.
     */
    EXHAUSTED,
    /** The pool takes no new allocations. */
    CLOSED,
    /** The key does not exist, or is not a pool. */
    MISSING,
    /** A put on a pool. */
    OVERWRITTEN,
    /** A new pool on a key that exists. */
    KEY_EXISTS,
    /** A deleted pool would still have {@code present} allocations. */
    IN_USE,
    /** The dimension has {@code present} in use, which is {@code shortfall} over the capacity. */
    BELOW_USE,
    /** The rows of one lease would have more than {@code present} allocations. */
    LEASE_FULL,
    /** The transaction would write more than {@code present} bytes of pools and allocations. */
    TOO_MANY_CHANGES,
    /** Any other problem. {@link PoolDiagnosis} explains it. */
    UNRECOGNIZED
  }

  /** A summary of these components. {@link PoolDiagnosis} has the full explanation. */
  @Override
  public String toString() {
    return switch (problem) {
      case EXHAUSTED -> exhaustion();
      case CLOSED -> key + " is closed to new allocations";
      case MISSING -> key + " is not a pool";
      case OVERWRITTEN -> key + " is a pool; delete it before you put a value";
      case KEY_EXISTS -> key + " exists; resize it if it is a pool, or delete it first";
      case IN_USE ->
          "%s is still allocated (%d); delete or move those rows too".formatted(key, present);
      case BELOW_USE ->
          "%s uses %d of %s; free %d of it first".formatted(key, present, dimension, shortfall);
      case LEASE_FULL ->
          "a lease may have %d allocations; use another one for %s".formatted(present, key);
      case TOO_MANY_CHANGES ->
          "a transaction may change %d bytes of pools; split it before %s".formatted(present, key);
      case UNRECOGNIZED -> key + " was refused for another reason; see Outcome.poolDiagnosis";
    };
  }

  /** If nothing is free, the shortfall may include an overcommitment, and so hides the demand. */
  private String exhaustion() {
    if (dimension.isEmpty()) {
      return key + " is taken";
    }
    return present == 0
        ? "needs %s, but none is free in %s".formatted(dimension, key)
        : "needs %d %s, but only %d is free in %s"
            .formatted(present + shortfall, dimension, present, key);
  }
}
