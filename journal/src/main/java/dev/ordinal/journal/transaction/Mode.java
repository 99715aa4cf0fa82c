package dev.ordinal.journal.transaction;

/** What must be unchanged since the snapshot. */
public enum Mode {
  /** Each key and range that a group read. */
  KEYS,
  /** The whole store: the snapshot must be the last order ID. */
  JOURNAL,
  /**
   * The whole store, since the previous transaction of the session, which must have committed.
   * There is no snapshot, so the client can pipeline without waiting for replies.
   */
  AFTER_PREVIOUS
}
