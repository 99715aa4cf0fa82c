package dev.ordinal.journal.store;

/**
 * Statistics of garbage collection since the store was opened.
 *
 * @param through the last collected order ID, earlier runs included
 * @param removed the number of removed versions and tombstones
 * @param longestWaitNanos the longest time that backpressure stalled the apply thread
 */
public record CollectionFigures(long through, long removed, long longestWaitNanos) {}
