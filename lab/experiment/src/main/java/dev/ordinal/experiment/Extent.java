package dev.ordinal.experiment;

import java.util.List;

/**
 * The extent of an experiment.
 *
 * @param seeds the number of runs for each point, with seeds from 1 on
 * @param conflictJobs the jobs in a run that counts conflicts; the model has 4,000
 * @param waitJobs the jobs in a run that measures waits; 0.15 arrive a second
 * @param schedulers the numbers of competing schedulers, ascending
 * @param policies by name, see {@link dev.ordinal.demo.run.DemoPolicy#named}
 * @param omega the extent of the Omega paper's own runs
 */
record Extent(
    int seeds,
    int conflictJobs,
    int waitJobs,
    List<Integer> schedulers,
    List<String> policies,
    Omega omega) {
  static final Extent FULL =
      new Extent(
          1,
          4_000,
          6_000,
          List.of(1, 2, 4, 8, 16, 32),
          List.of("random", "fullest-of-8", "first-fit", "best-fit"),
          new Omega(1, List.of(0.25, 1.0, 4.0, 16.0, 64.0), List.of(1, 4, 16), List.of(1, 4, 10)));

  static final Extent QUICK =
      new Extent(
          1,
          1_000,
          1_000,
          List.of(1, 4, 16),
          List.of("random", "fullest-of-8"),
          new Omega(0.5, List.of(0.25, 16.0), List.of(1, 4), List.of(1, 4)));

  /**
   * The extent of the Omega paper's own runs, which last days in the paper.
   *
   * @param hours of virtual time in each run
   * @param serviceSeconds the decision times for a service, ascending
   * @param batchSchedulers the numbers of schedulers that share the batch jobs, ascending
   * @param batchRates the factors on the usual rate of batch jobs, ascending
   */
  record Omega(
      double hours,
      List<Double> serviceSeconds,
      List<Integer> batchSchedulers,
      List<Integer> batchRates) {}

  Extent withSeeds(int other) {
    return new Extent(other, conflictJobs, waitJobs, schedulers, policies, omega);
  }

  Extent withHours(double other) {
    Omega longer = new Omega(other, omega.serviceSeconds, omega.batchSchedulers, omega.batchRates);
    return new Extent(seeds, conflictJobs, waitJobs, schedulers, policies, longer);
  }
}
