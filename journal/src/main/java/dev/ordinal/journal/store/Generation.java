package dev.ordinal.journal.store;

import dev.ordinal.journal.retention.RetentionPolicy;
import dev.ordinal.journal.state.Head;

/**
 * Neighbouring order IDs whose records, and the versions that these superseded, are dropped
 * together: as whole files, when the floor has passed the last of them.
 *
 * @param first its first order ID
 * @param removable how many versions go with it
 */
record Generation(long first, long removable) {
  private static final long ORDERS_MAX = 1 << 17;
  static final long BYTES_MAX = 64L << 20;

  /** Of what the policy keeps, a generation takes this share at most: so much is kept too long. */
  private static final long SHARE = 8;

  Generation with(long moreRemovable) {
    return new Generation(first, removable + moreRemovable);
  }

  /**
   * Whether it has all order IDs that it should have. It also ends when the floor enters it, so
   * that it can be dropped even if nothing more is committed.
   *
   * @param start where this one began, or where its store was opened after that
   * @param bytesMax of its records, whatever the policy keeps
   */
  boolean isFull(Head start, Head now, long bytesMax) {
    RetentionPolicy policy = now.retention().policy();
    return now.retention().floor() >= first
        || now.order().order() >= first + share(policy.ordersMax(), ORDERS_MAX) - 1
        || now.order().bytes() - start.order().bytes() >= share(policy.bytesMax(), bytesMax)
        || now.clock().millis() - start.clock().millis()
            >= share(policy.ageMillisMax(), Long.MAX_VALUE);
  }

  /** 0 is no bound of the policy. */
  private static long share(long kept, long max) {
    return kept == 0 ? max : Math.clamp(kept / SHARE, 1, max);
  }
}
