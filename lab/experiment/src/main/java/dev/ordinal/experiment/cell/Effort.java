package dev.ordinal.experiment.cell;

/**
 * The effort for a placed job.
 *
 * @param attempts the number of transactions, and of looks at a full cluster
 */
public record Effort(int tasks, int attempts) {}
