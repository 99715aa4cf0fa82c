package dev.ordinal.client;

/**
 * Why a group was refused, for an exhaustive {@code switch}; see {@link Refusal#reason}.
 *
 * <p>Resource pools share the reasons of counters. {@link Outcome#poolDiagnosis} has their exact
 * problem.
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

  /** A key that was read was written since. */
  record Written(Key key, OrderId order, long session) implements Conflict {}

  /** A key that was read was deleted since. */
  record Deleted(Key key, OrderId order, long session) implements Conflict {}

  /** Something in a range that was read changed since. */
  record RangeChanged(KeyRange range, OrderId order, long session) implements Conflict {}

  /** In mode JOURNAL: something committed since. */
  record JournalMoved(OrderId order, long session) implements Conflict {}

  /**
   * A counter would leave its bounds, now or when its claims are released. Or a pool is exhausted,
   * closed or too large.
   *
   * @param shortfall by how much
   * @param present its value at that moment
   */
  record OutOfBounds(Key key, long shortfall, long present) implements RefusalReason {}

  /** A guard on a key does not hold, or a write that needs an existing key names a missing one. */
  record GuardFailed(Key key) implements RefusalReason {}

  /** A guard on a counter fails by {@code shortfall}; the counter's value is {@code present}. */
  record CounterGuardFailed(Key key, long shortfall, long present) implements RefusalReason {}

  /** A counter operation or guard on a key that is missing or not a counter, or a missing pool. */
  record NotACounter(Key key) implements RefusalReason {}

  /** A put on a counter or a pool. */
  record IsACounter(Key key) implements RefusalReason {}

  /** A new counter or pool on a key that exists. */
  record CounterExists(Key key) implements RefusalReason {}

  /**
   * New bounds exclude the counter's {@code value}, or what that becomes when leases end. Or the
   * use of a pool prevents resizing or deleting it.
   */
  record ValueExcluded(Key key, long value) implements RefusalReason {}

  /**
   * A range to delete matches more keys than one transaction may write, or a conditional
   * transaction would read more than it may.
   */
  record RangeTooLarge(KeyRange range) implements RefusalReason {}

  /** A guard, put or claim names a lease that has ended or never existed. */
  record LeaseEnded() implements RefusalReason {}

  /**
   * The limit on keys, claims or allocations is reached, for this lease or for all leases together.
   */
  record LeaseFull() implements RefusalReason {}

  /** One that this client is too old to know, or a transaction that changes too many pools. */
  record Unrecognized() implements RefusalReason {}
}
