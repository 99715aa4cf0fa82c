package dev.ordinal.journal.record;

import dev.ordinal.journal.transaction.Key;

/**
 * The deadline of a row with a time to live. From feature level 0.10 on, such a row has no lease.
 * Its {@link Version} holds the deadline in place of a lease's ID, so records, digests and backups
 * carry it.
 *
 * @param deadlineMillis in replicated time: the clock at the commit, plus the time to live
 */
public record Expiry(long deadlineMillis, Key key) implements Comparable<Expiry> {
  /** Sorts before the expiries of all rows. */
  public static final Expiry FIRST = new Expiry(0, Key.EMPTY);

  /** Stands for the deadline 0. The IDs of the implicit leases of earlier levels are above it. */
  private static final long ORIGIN = -(1L << 52);

  /** The {@link Version#lease} of a row with this deadline. */
  public static long asLease(long deadlineMillis) {
    return ORIGIN - deadlineMillis;
  }

  /** Whether a {@link Version#lease} holds a deadline. */
  public static boolean isDeadline(long lease) {
    return lease < ORIGIN;
  }

  /** The inverse of {@link #asLease}. */
  public static long deadlineIn(long lease) {
    return ORIGIN - lease;
  }

  /** The least expiry that sorts after this one. */
  public Expiry successor() {
    return new Expiry(deadlineMillis, key.successor());
  }

  @Override
  public int compareTo(Expiry other) {
    int byTime = Long.compare(deadlineMillis, other.deadlineMillis);
    return byTime != 0 ? byTime : key.compareTo(other.key);
  }
}
