package dev.ordinal.batch.model;

/**
 * Names a job that must succeed before another starts.
 *
 * @param sameIndex whether each task waits only for the task with its own number
 */
public record Dependency(String job, boolean sameIndex) {}
