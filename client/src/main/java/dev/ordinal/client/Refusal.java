package dev.ordinal.client;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Why a group was refused: the first check that failed, in the last alternative if there are
 * several.
 *
 * @param key the key concerned; null for a range or the whole journal
 * @param range the range concerned, or null
 * @param order the conflicting transaction; {@link OrderId#NONE} for a guard or a bound
 * @param session the session of that transaction; 0 for none
 * @param shortfall by how much a bound or a counter's guard was missed
 * @param present the counter's value at that moment, for bounds and guards on counters
 */
public record Refusal(
    Kind kind,
    @Nullable Key key,
    @Nullable KeyRange range,
    OrderId order,
    long session,
    long shortfall,
    long present) {

  /** Whether a read is stale, so that a retry with new reads can succeed. */
  public boolean isConflict() {
    return switch (kind) {
      case WRITE, DELETE, PHANTOM, JOURNAL_MOVED -> true;
      default -> false;
    };
  }

  /** This refusal as a sealed type with only the fields of its kind, for pattern matching. */
  public RefusalReason reason() {
    return switch (kind) {
      case WRITE -> new RefusalReason.Written(aKey(), order, session);
      case DELETE -> new RefusalReason.Deleted(aKey(), order, session);
      case PHANTOM -> new RefusalReason.RangeChanged(aRange(), order, session);
      case JOURNAL_MOVED -> new RefusalReason.JournalMoved(order, session);
      case BOUND -> new RefusalReason.OutOfBounds(aKey(), shortfall, present);
      case GUARD ->
          shortfall == 0
              ? new RefusalReason.GuardFailed(aKey())
              : new RefusalReason.CounterGuardFailed(aKey(), shortfall, present);
      case NOT_A_COUNTER -> new RefusalReason.NotACounter(aKey());
      case IS_A_COUNTER -> new RefusalReason.IsACounter(aKey());
      case COUNTER_EXISTS -> new RefusalReason.CounterExists(aKey());
      case INITIAL_OUT_OF_BOUNDS -> new RefusalReason.ValueExcluded(aKey(), present);
      case RANGE_TOO_LARGE -> new RefusalReason.RangeTooLarge(aRange());
      case LEASE_ENDED -> new RefusalReason.LeaseEnded();
      case LEASE_FULL -> new RefusalReason.LeaseFull();
      case UNRECOGNIZED -> new RefusalReason.Unrecognized();
    };
  }

  private Key aKey() {
    return Objects.requireNonNull(key, () -> "a refusal of kind %s has a key".formatted(kind));
  }

  private KeyRange aRange() {
    return range == null ? KeyRange.all() : range;
  }

  /**
   * The check that failed, as the wire protocol names it. {@link Refusal#reason} adds its details.
   * Pools share the kinds of counters, as {@link RefusalReason} describes.
   */
  public enum Kind {
    /** A key that was read was written since. */
    WRITE,
    /** A key that was read was deleted since. */
    DELETE,
    /** Something in a range that was read changed since. */
    PHANTOM,
    /** Mode JOURNAL: something committed since. */
    JOURNAL_MOVED,
    /**
     * A counter would leave its bounds, now or when its claims are released. Or a pool would exceed
     * its capacity, see {@link Outcome#poolRefusal}.
     */
    BOUND,
    /** A guard does not hold. */
    GUARD,
    /** A counter operation or guard on a key that is missing or not a counter. */
    NOT_A_COUNTER,
    /** A put on a counter. */
    IS_A_COUNTER,
    /** A new counter on a key that exists. */
    COUNTER_EXISTS,
    /** A counter's value is outside its new bounds, now or when its claims are released. */
    INITIAL_OUT_OF_BOUNDS,
    /** A range to delete matches more keys than one transaction may write. */
    RANGE_TOO_LARGE,
    /** A guard, put or claim names a lease that has ended or never existed. */
    LEASE_ENDED,
    /** The limit on keys or claims is reached, for this lease or for all leases together. */
    LEASE_FULL,
    /** A kind that this client is too old to know, or too many changes to pools. */
    UNRECOGNIZED
  }
}
