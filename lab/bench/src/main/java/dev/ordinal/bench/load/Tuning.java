package dev.ordinal.bench.load;

/**
 * The settings of a load that trials choose for each system.
 *
 * @param batch the tasks that a scheduler places at a time; 1 in other rows
 */
public record Tuning(int connections, int batch) {}
