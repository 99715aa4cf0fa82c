package dev.ordinal.server.backlog;

/**
 * How long it took to apply a slot.
 *
 * @param processorNanos the part of {@code nanos} for which the thread had a processor
 */
public record ApplyTime(long nanos, long processorNanos) {}
