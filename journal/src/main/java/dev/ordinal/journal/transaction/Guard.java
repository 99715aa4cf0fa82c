package dev.ordinal.journal.transaction;

/**
 * A condition on the current state, evaluated when the transaction is applied. Unlike a read, it
 * does not depend on versions.
 */
public sealed interface Guard {
  /** A condition on one key. It sees the writes of the transaction's earlier groups. */
  sealed interface OnKey extends Guard {
    Key key();
  }

  /** The lease has not ended. */
  record LeaseAlive(long lease) implements Guard {}

  record Exists(Key key) implements OnKey {}

  record Absent(Key key) implements OnKey {}

  /** The key holds exactly this value; a counter never does. */
  record ValueEquals(Key key, Value value) implements OnKey {}

  record CounterAtLeast(Key key, long bound) implements OnKey {}

  record CounterAtMost(Key key, long bound) implements OnKey {}
}
