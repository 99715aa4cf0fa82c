package dev.ordinal.batch.model;

import org.jspecify.annotations.Nullable;

/**
 * A caller's request to end a job, or one task of an array.
 *
 * @param terminates whether it also stops the tasks that have an instance
 * @param caller null if it has no name
 */
public record Cancellation(String reason, boolean terminates, @Nullable String caller) {}
