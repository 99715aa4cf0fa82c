package dev.ordinal.experiment;

import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.experiment.cell.Behaviour;
import dev.ordinal.experiment.cell.DecisionTime;
import dev.ordinal.experiment.cell.JobClass;
import dev.ordinal.experiment.cell.Kind;
import dev.ordinal.experiment.cell.Machines;
import dev.ordinal.experiment.cell.Setup;
import dev.ordinal.experiment.cell.Team;
import java.util.List;

/**
 * One of the Omega paper's own runs. It uses the machines and rates of the example in the paper's
 * simulator, as the real workloads were not published.
 *
 * @param batchSchedulers the number of schedulers for batch jobs; services have one more
 * @param batchRate the factor on the usual rate of batch jobs
 * @param serviceSeconds the decision time for a service, without the 5 ms for each task
 * @param holdAfter see {@link Behaviour}
 */
record OmegaPoint(
    ConflictPoint.Way way,
    int batchSchedulers,
    int batchRate,
    double serviceSeconds,
    int holdAfter) {
  /**
   * In the paper's example machines have 16 GB and tasks need 2. Memory is left out, as cores
   * always run out first.
   */
  private static final Machines MACHINES = new Machines(10_000, 4, 0.6);

  /**
   * The limit of tasks in a transaction, and so in a job. If tasks name three nodes it is 333,
   * which shortens 4 % of the batch jobs.
   */
  private static final int ALTERNATIVES_MAX = 1_000;

  private static final double BATCH_JOBS_PER_SECOND = 0.1;
  private static final double SERVICES_PER_SECOND = 0.05;
  private static final double HOUR_SECONDS = 3_600;

  /** Nobody holds capacity. */
  OmegaPoint(ConflictPoint.Way way, int batchSchedulers, int batchRate, double serviceSeconds) {
    this(way, batchSchedulers, batchRate, serviceSeconds, Behaviour.NEVER);
  }

  Setup setup(double hours) {
    double jobsPerSecond = batchRate * BATCH_JOBS_PER_SECOND + SERVICES_PER_SECOND;
    return new Setup(
        MACHINES,
        new Behaviour(
            DemoPolicy.RANDOM, way.shape(ALTERNATIVES_MAX / way.alternatives()), false, holdAfter),
        teams(),
        (int) (jobsPerSecond * hours * HOUR_SECONDS));
  }

  /** The batch jobs' team comes first. */
  List<Team> teams() {
    Kind batch = new Kind(Architecture.BATCH, DecisionTime.OMEGA);
    DecisionTime slowly = new DecisionTime(serviceSeconds, DecisionTime.OMEGA.taskSeconds());
    Kind service = new Kind(Architecture.SERVICE, slowly);
    return List.of(
        new Team(
            batchSchedulers,
            List.of(new JobClass(batch, batchRate * BATCH_JOBS_PER_SECOND, 100, 100))),
        new Team(1, List.of(new JobClass(service, SERVICES_PER_SECOND, 10, 500))));
  }
}
