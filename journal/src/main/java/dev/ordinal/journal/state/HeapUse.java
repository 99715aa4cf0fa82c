package dev.ordinal.journal.state;

/**
 * The heap that leases and sessions take, by the fixed weights that their bounds count, and that of
 * the cache of pools.
 *
 * @param leasesRatio the number of leases, as a part of its limit; likewise the other ratios
 */
public record HeapUse(
    long leaseBytes,
    long leaseBytesMax,
    long sessionBytes,
    long sessionBytesMax,
    long poolCacheBytes,
    double leasesRatio,
    double leasedKeysRatio,
    double sessionsRatio) {}
