package dev.ordinal.journal.store;

/**
 * The size of a state on disk.
 *
 * @param fileBytes all its tables and blob files
 * @param liveBytes the newest versions of all keys, uncompressed. Dropping the past can copy this
 *     much. Versions that wait for a compaction count too
 */
public record StateSize(long fileBytes, long liveBytes) {}
