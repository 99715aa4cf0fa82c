package dev.ordinal.client;

import java.util.List;
import java.util.Optional;

/**
 * Why a pool made the store refuse a group. If a demand fit none of its candidates, this describes
 * the first exhausted candidate, or else the first closed one, or else the first one. {@link
 * Outcome#poolRefusal} and {@link Refusal#reason} return it.
 *
 * @param key the pool; for the limits of a row, a lease or a transaction, the row that exceeded
 *     them
 * @param dimension empty, with a shortfall of 0, if the problem is not about one
 * @param shortfall how much is missing, where the {@link Problem} says so
 * @param present the amount, the count or the limit that the {@link Problem} names
 * @param unmetDemand the demand that too few candidates could meet, if that is the cause
 * @param holders for {@link Problem#IN_USE}, up to three holders that the caller may read
 */
public record PoolRefusal(
    Problem problem,
    Key key,
    String dimension,
    long shortfall,
    long present,
    Optional<UnmetDemand> unmetDemand,
    List<Key> holders)
    implements RefusalReason.OnKey {
  /** Copies the list. */
  public PoolRefusal {
    holders = List.copyOf(holders);
  }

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
    /** The pool would exceed its limit on dimensions or bytes, or a use would reach 2^63. */
    TOO_LARGE,
    /** With those that it keeps, the row would have more than {@code present} allocations. */
    ROW_FULL,
    /** The row would have a reservation, but neither a lease nor a time to live. */
    ENDLESS_RESERVATION,
    /** A problem of a newer store. {@link Refusal#explanation} tells it. */
    UNRECOGNIZED
  }

  /**
   * A demand that too few candidates could meet. The counts cover all alternatives of the group
   * that failed on a demand.
   *
   * @param row the row that has the demand
   * @param demand the index among the row's demands, from 0
   * @param alternative the index among the group's alternatives, from 0
   * @param exhausted how many candidates had too little free
   * @param tooSmall how many of the exhausted candidates would be too small even if they were empty
   * @param reserved how many of the other exhausted candidates had a reservation
   * @param closed how many candidates were closed
   * @param missing how many candidates were not pools
   * @param capacity that of the refusal's pool in its exhausted dimension, or else 0
   * @param taken how much of the exhausted dimension the transaction itself had already taken
   */
  public record UnmetDemand(
      Key row,
      int demand,
      int alternative,
      int exhausted,
      int tooSmall,
      int reserved,
      int closed,
      int missing,
      long capacity,
      long taken) {
    /** Whether waiting cannot help, because each candidate is too small or missing. */
    public boolean neverFits() {
      return closed == 0 && exhausted == tooSmall;
    }
  }

  /** A summary. {@link Refusal#explanation} also describes the other candidates. */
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
      case TOO_LARGE -> key + " would have too many dimensions, too long names or too large a use";
      case ROW_FULL -> "%s may have %d allocations; free some first".formatted(key, present);
      case ENDLESS_RESERVATION -> key + " reserves a pool; give it a lease or a time to live";
      case UNRECOGNIZED -> key + " was refused for a reason that this client does not know";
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
