package dev.ordinal.journal.record;

import dev.ordinal.journal.transaction.Stamp;

/**
 * Where a record comes from: a slot of the log; session and sequence are 0 without a session.
 *
 * @param clockMillis the replicated time of the commit
 * @param stamp its wall-clock time and its caller
 */
public record RecordOrigin(long slot, long session, long sequence, long clockMillis, Stamp stamp) {
  /** Without a time and a caller, as before feature level 0.3. */
  public RecordOrigin(long slot, long session, long sequence, long clockMillis) {
    this(slot, session, sequence, clockMillis, Stamp.NONE);
  }
}
