package dev.ordinal.journal.transaction;

/**
 * One write. Unless it is {@code blind}, it is refused if another transaction wrote the same key
 * after the snapshot.
 */
public sealed interface Operation extends Step {
  /** Refused on a counter: delete it first. */
  record Put(Key key, Value value, boolean blind, Tenure tenure) implements Operation {
    /** Stays until something else writes the key. */
    public Put(Key key, Value value, boolean blind) {
      this(key, value, blind, Tenure.FOREVER);
    }
  }

  /** Deletes a value or a counter; nothing happens if there is none. */
  record Delete(Key key, boolean blind) implements Operation {}

  /** Deletes all keys in the range; refused if there are too many of them. */
  record DeleteRange(KeyRange range, boolean blind) implements Operation {}

  /** Adds to a counter. It never conflicts, and is refused only if it would exceed the bounds. */
  record Add(Key key, long delta) implements Operation {}

  /**
   * Like {@link Add}, but undone when {@code lease} ends, if the counter still exists. The room to
   * undo it is reserved (escrow). An opposite claim releases it in part or in full. To make a claim
   * permanent, combine the opposite claim with an {@link Add} of the original amount.
   */
  record Claim(Key key, long delta, long lease) implements Operation {
    public Claim {
      Numbers.requireWithin("a lease", lease, 1, Long.MAX_VALUE);
    }
  }

  /** Makes a counter that must stay within {@code low} and {@code high}, both inclusive. */
  record CreateCounter(Key key, long initial, Bounds bounds, boolean blind) implements Operation {}

  /**
   * Replaces the bounds of a counter; refused if they exclude its present value, or what it becomes
   * when leases end.
   */
  record SetBounds(Key key, Bounds bounds, boolean blind) implements Operation {}
}
