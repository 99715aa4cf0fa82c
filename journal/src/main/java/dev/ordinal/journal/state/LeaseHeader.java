package dev.ordinal.journal.state;

import dev.ordinal.journal.record.Expiry;
import dev.ordinal.journal.record.SideEffects;
import dev.ordinal.journal.transaction.Limits;
import dev.ordinal.journal.transaction.Ownership;

/**
 * A stored lease, without its keys.
 *
 * @param id positive if a client chose it; negative for an implicit lease, which a row with a time
 *     to live got below feature level 0.10
 * @param ttlMillis how long it lives after its last renewal
 * @param deadlineMillis the replicated time of its expiry; 0 until the next tick sets it
 * @param owner the owner ID of an implicit lease. A granted lease has its owner in a key, see
 *     {@link Ownership}
 */
public record LeaseHeader(long id, long ttlMillis, long deadlineMillis, long owner) {
  public LeaseHeader(long id, long ttlMillis, long deadlineMillis) {
    this(id, ttlMillis, deadlineMillis, Ownership.NOBODY);
  }

  /** A row's deadline as a lease that nobody renews. {@code id} is {@link Expiry#asLease}. */
  public static LeaseHeader ofDeadline(long id) {
    return new LeaseHeader(id, Limits.TTL_MILLIS_MAX, Expiry.deadlineIn(id));
  }

  /** Whether the store made it for a key with a time to live. */
  public boolean isOwn() {
    return id < 0;
  }

  /** The time from {@code clockMillis} until it expires. Never negative. */
  public long remainingMillis(long clockMillis) {
    return deadlineMillis == Deadlines.UNSETTLED
        ? ttlMillis
        : Math.max(0, deadlineMillis - clockMillis);
  }

  /** What a backup keeps of it. */
  public SideEffects.Terms terms() {
    return new SideEffects.Terms(id, ttlMillis, isOwn() ? deadlineMillis : 0, owner);
  }
}
