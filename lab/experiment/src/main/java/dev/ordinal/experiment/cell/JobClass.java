package dev.ordinal.experiment.cell;

/**
 * A class of randomly arriving jobs. Each task needs one core.
 *
 * @param jobsPerSecond the Poisson rate of arrivals at the whole team
 * @param tasksMean the mean number of tasks, geometric, at least 1; a job has at most as many as a
 *     transaction ({@link dev.ordinal.demo.model.PlanShape#batch})
 * @param taskSeconds the mean run time of a placed task, exponential
 */
public record JobClass(Kind kind, double jobsPerSecond, double tasksMean, double taskSeconds) {}
