package dev.ordinal.batch.model;

/**
 * A caller's request to end a job, or one task of an array.
 *
 * @param terminates whether it also stops the tasks that have an instance
 */
public record Cancellation(String reason, boolean terminates) {}
