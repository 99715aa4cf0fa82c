package dev.ordinal.journal.state;

/**
 * The checks of a {@link JournalRun} that a planted bug can name. The description of each assertion
 * starts with its check and a colon.
 */
enum Check {
  /** A transaction of groups commits or is refused as in the model. */
  VERDICT,
  /** A conditional transaction takes the model's path, with the model's result. */
  EVALUATION,
  /** A tick or a barrier reports the model's mark and time. */
  CLOCK,
  /** Any other command has the model's outcome. */
  OUTCOME,
  /** The same leases exist as in the model. */
  LIVE_LEASES,
  /** Each lease holds the model's keys. */
  LEASED_KEYS,
  /** Each lease holds the model's claims. */
  CLAIMS,
  /** The use of each pool is the sum that the model finds in the rows. */
  POOLS,
  /** The policy, the holds and the floor are the model's. */
  RETENTION,
  /**
   * The store in memory refuses to collect beyond the floor or the horizon. It checks this itself.
   */
  COLLECTION_LIMIT,
  /** The versions that were replaced up to the cursor are gone. */
  REMOVED_VERSIONS,
  /** The records after the cursor survive a crash. */
  RECORDS_AFTER_CURSOR;

  boolean raised(Throwable failure) {
    String message = String.valueOf(failure.getMessage());
    return this == COLLECTION_LIMIT
        ? failure instanceof IllegalStateException && message.contains("is not to be collected")
        : failure instanceof AssertionError && message.startsWith("[" + this + ":");
  }
}
