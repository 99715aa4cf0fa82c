package dev.ordinal.client;

/** The conflict check of a transaction: what must be unchanged since its snapshot. */
public enum Mode {
  /** The keys and ranges that it read, and the keys of its writes that are not blind. */
  KEYS,
  /** The whole store: no other transaction may have committed since. */
  JOURNAL,
  /**
   * The whole store, since this client's previous transaction, which must have committed. Only
   * {@link Transaction#afterPrevious()} sets it.
   */
  AFTER_PREVIOUS
}
