package dev.ordinal.client;

/**
 * Why a group was refused, for an exhaustive {@code switch}; see {@link Refusal#reason}. Whatever a
 * pool refuses is a {@link PoolRefusal}.
 *
 * <p>If the store omitted a range because it is too long, the range of all keys stands in.
 */
public sealed interface RefusalReason {
  /** A read is stale, so a retry with new reads can succeed. */
  sealed interface Conflict extends RefusalReason {
    /** The order ID of the conflicting transaction. */
    OrderId order();

    /** Its session; 0 for none. */
    long session();
  }

  /** One key is the cause. */
  sealed interface OnKey extends RefusalReason
      permits Written,
          Deleted,
          OutOfBounds,
          GuardFailed,
          CounterGuardFailed,
          NotACounter,
          IsACounter,
          CounterExists,
          ValueExcluded,
          PoolRefusal {
    /** That key. */
    Key key();
  }

  /** A key that was read was written since. */
  record Written(Key key, OrderId order, long session) implements Conflict, OnKey {}

  /** A key that was read was deleted since. */
  record Deleted(Key key, OrderId order, long session) implements Conflict, OnKey {}

  /** Something in a range that was read changed since. */
  record RangeChanged(KeyRange range, OrderId order, long session) implements Conflict {}

  /** In mode JOURNAL: something committed since. */
  record JournalMoved(OrderId order, long session) implements Conflict {}

  /**
   * A counter would leave its bounds, now or when its claims are released.
   *
   * @param shortfall by how much
   * @param present its value at that moment
   */
  record OutOfBounds(Key key, long shortfall, long present) implements OnKey {}

  /** A guard on a key does not hold, or a write that needs an existing key names a missing one. */
  record GuardFailed(Key key) implements OnKey {}

  /** A guard on a counter fails by {@code shortfall}; the counter's value is {@code present}. */
  record CounterGuardFailed(Key key, long shortfall, long present) implements OnKey {}

  /** A counter operation or guard on a key that is missing or not a counter. */
  record NotACounter(Key key) implements OnKey {}

  /** A put on a counter. */
  record IsACounter(Key key) implements OnKey {}

  /** A new counter on a key that exists. */
  record CounterExists(Key key) implements OnKey {}

  /** New bounds exclude the counter's {@code value}, or what that becomes when leases end. */
  record ValueExcluded(Key key, long value) implements OnKey {}

  /**
   * A range to delete matches more keys than one transaction may write, or a conditional
   * transaction would read more than it may.
   */
  record RangeTooLarge(KeyRange range) implements RefusalReason {}

  /** A guard, put or claim names a lease that has ended or never existed. */
  record LeaseEnded() implements RefusalReason {}

  /** The limit on keys or claims is reached, for this lease or for all leases together. */
  record LeaseFull() implements RefusalReason {}

  /** A reason of a newer store. {@link Refusal#explanation} tells it. */
  record Unrecognized() implements RefusalReason {}
}
