package dev.ordinal.journal.record;

/**
 * Where a record comes from: a slot of the log; session and sequence are 0 without a session.
 *
 * @param clockMillis the replicated time of the commit
 */
public record RecordOrigin(long slot, long session, long sequence, long clockMillis) {}
