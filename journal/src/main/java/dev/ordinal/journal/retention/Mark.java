package dev.ordinal.journal.retention;

/**
 * The position of a record in bytes and in time.
 *
 * @param bytesBefore the size of all earlier records
 * @param clockMillis the replicated time of its commit
 */
public record Mark(long bytesBefore, long clockMillis) {}
