package dev.ordinal.experiment;

import dev.ordinal.experiment.cell.DecisionTime;
import dev.ordinal.experiment.cell.JobClass;
import dev.ordinal.experiment.cell.Team;

/**
 * Queueing theory for schedulers without conflicts. Each is a queue with Poisson arrivals and one
 * server (M/G/1).
 */
final class QueueingTheory {
  private QueueingTheory() {}

  /** The share of time that each scheduler would have to think; from 1 on, it cannot keep up. */
  static double load(Team team) {
    double load = 0;
    for (JobClass jobs : team.classes()) {
      DecisionTime thinking = jobs.kind().thinking();
      load +=
          jobs.jobsPerSecond()
              * (thinking.jobSeconds() + thinking.taskSeconds() * jobs.tasksMean());
    }
    return load / team.schedulers();
  }

  /**
   * The mean wait in seconds by the formula of Pollaczek and Khinchine; infinite if the scheduler
   * cannot keep up.
   */
  static double meanWaitSeconds(Team team) {
    double squares = 0;
    for (JobClass jobs : team.classes()) {
      double job = jobs.kind().thinking().jobSeconds();
      double task = jobs.kind().thinking().taskSeconds();
      double tasks = jobs.tasksMean();
      // The mean square of a geometric number with mean m is 2 m² - m.
      double tasksSquared = 2 * tasks * tasks - tasks;
      squares +=
          jobs.jobsPerSecond() * (job * job + 2 * job * task * tasks + task * task * tasksSquared);
    }
    double load = load(team);
    return load >= 1 ? Double.POSITIVE_INFINITY : squares / team.schedulers() / (2 * (1 - load));
  }
}
