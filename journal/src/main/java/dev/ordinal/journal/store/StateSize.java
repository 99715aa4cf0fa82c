package dev.ordinal.journal.store;

/**
 * The size of a state on disk.
 *
 * @param fileBytes all its tables and blob files
 * @param liveBytes the newest versions of all keys, uncompressed. Dropping the past can copy this
 *     much. Versions that wait for a compaction count too
 * @param expiryBytes what the end of all rows with a time to live can write beyond that copy
 */
public record StateSize(long fileBytes, long liveBytes, long expiryBytes) {}
