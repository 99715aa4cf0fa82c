package dev.ordinal.replay.trace;

/**
 * Amounts of resources.
 *
 * @param cpu units
 * @param memory MiB
 * @param gpuMilli thousandths of a GPU
 */
public record Resources(long cpu, long memory, long gpuMilli) {}
