package dev.ordinal.journal.state;

/**
 * The heap that leases and sessions take, by the fixed weights that their bounds count, and that of
 * the cache of pools.
 */
public record HeapUse(
    long leaseBytes,
    long leaseBytesMax,
    long sessionBytes,
    long sessionBytesMax,
    long poolCacheBytes) {}
