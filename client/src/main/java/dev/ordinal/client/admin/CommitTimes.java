package dev.ordinal.client.admin;

import java.time.Duration;

/**
 * How long commits took while a replica led, since its start. The mean latency between two readings
 * is the difference of {@code total} divided by the difference of {@code batches}.
 *
 * @param batches the number of batches that it proposed and applied
 * @param total the sum of their times, from the proposal to the outcomes
 */
public record CommitTimes(long batches, Duration total) {}
