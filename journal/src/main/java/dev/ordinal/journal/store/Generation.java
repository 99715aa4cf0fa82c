package dev.ordinal.journal.store;

import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.state.Head;

/**
 * A range of order IDs that is the unit of garbage collection. Once the floor has passed its end,
 * its records and the versions that they superseded are dropped as whole files, without compaction.
 *
 * @param first its first order ID
 * @param removable the number of versions that are dropped with it
 */
record Generation(long first, long removable) {
  private static final long ORDERS_MAX = 1 << 17;
  static final long BYTES_MAX = 64L << 20;

  /** A generation spans at most one part in this many of the retention policy's limits. */
  private static final long SHARE = 8;

  Generation with(long moreRemovable) {
    return new Generation(first, removable + moreRemovable);
  }

  /**
   * Whether the generation should end. It also ends when the floor enters it, so that an idle store
   * can drop it.
   *
   * @param start the head when the generation began, or when the store was opened if that is later
   * @param bytesMax the most bytes of records, regardless of the retention policy
   */
  boolean isFull(Head start, Head now, long bytesMax) {
    RetentionPolicy policy = now.retention().policy();
    return now.retention().floor() >= first
        || now.order().order() >= first + share(policy.ordersMax(), ORDERS_MAX) - 1
        || now.order().bytes() - start.order().bytes() >= share(policy.bytesMax(), bytesMax)
        || now.clock().millis() - start.clock().millis()
            >= share(policy.ageMillisMax(), Long.MAX_VALUE);
  }

  /** A {@code kept} of 0 means that the policy has no such limit. */
  private static long share(long kept, long max) {
    return kept == 0 ? max : Math.clamp(kept / SHARE, 1, max);
  }
}
