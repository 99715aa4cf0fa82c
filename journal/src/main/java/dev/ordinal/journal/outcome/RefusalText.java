package dev.ordinal.journal.outcome;

import dev.ordinal.journal.transaction.Key;

/** Words refusals. No digest has these texts, so they may change. */
final class RefusalText {
  private RefusalText() {}

  static String of(Refusal refusal) {
    return switch (refusal) {
      case Refusal.Written(Key key, long order, _) ->
          key.describe() + " was written at order ID " + order;
      case Refusal.Deleted(Key key, long order, _) ->
          key.describe() + " was deleted at order ID " + order;
      case Refusal.Phantom(var range, long order, _) ->
          "the range from " + range.start().describe() + " changed at order ID " + order;
      case Refusal.JournalMoved(long order, _) -> "the journal has moved to order ID " + order;
      case Refusal.Bound(Key key, long shortfall, long present) ->
          counter(key, present) + ", and would pass a bound by " + Long.toUnsignedString(shortfall);
      case Refusal.GuardFailed(Key key) ->
          "a guard on "
              + key.describe()
              + " does not hold, or an update or extension finds no row that it can change";
      case Refusal.CounterGuardFailed(Key key, long shortfall, long present) ->
          counter(key, present) + ", which misses its guard by " + Long.toUnsignedString(shortfall);
      case Refusal.NotACounter(Key key) -> key.describe() + " is not a counter";
      case Refusal.IsACounter(Key key) ->
          key.describe() + " is a counter; delete it before you put a value";
      case Refusal.CounterExists(Key key) ->
          key.describe() + " exists; delete it before you create a counter";
      case Refusal.OutOfBounds(Key key, long value) ->
          "the bounds of " + key.describe() + " would exclude its value " + value;
      case Refusal.LeaseEnded(long lease) -> "lease " + lease + " has ended; grant a new one";
      case Refusal.LeaseFull(long lease) ->
          lease == 0
              ? "the store has reached its limit for all leases; revoke some, or delete their keys"
              : "lease " + lease + " has reached its limit of keys or claims; use another lease";
      case Refusal.RangeTooLarge(var range) ->
          "the range from "
              + range.start().describe()
              + " has more keys, holders or bytes than one transaction may take; split it";
      case Refusal.OnPool onPool -> PoolRefusalText.of(onPool);
    };
  }

  private static String counter(Key key, long value) {
    return "the counter " + key.describe() + " is " + value;
  }
}
