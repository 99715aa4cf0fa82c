package dev.ordinal.experiment.cell;

import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.experiment.plan.JobPlanner;
import dev.ordinal.experiment.plan.NodeChoice;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/** The jobs waiting for one scheduler: first come, first served. */
final class JobQueue {
  private final Behaviour behaviour;
  private final JobPlanner planner;

  /** Includes the job that the scheduler is thinking about. */
  private final SequencedSet<Job> jobs = new LinkedHashSet<>();

  /**
   * The next job.
   *
   * @param plan placements for those of its open tasks that fit
   * @param held whether the scheduler reserves the capacity before it thinks
   */
  record Turn(Job job, List<NodeChoice> plan, boolean held) {}

  JobQueue(Behaviour behaviour, JobPlanner planner) {
    this.behaviour = behaviour;
    this.planner = planner;
  }

  boolean isEmpty() {
    return jobs.isEmpty();
  }

  void add(Job job) {
    jobs.add(job);
  }

  /** Plans the first job on what is free now. The queue must not be empty. */
  Turn next() {
    Job job = jobs.getFirst();
    boolean together = behaviour.shape().commit() == CommitMode.GANG;
    List<NodeChoice> plan =
        planner.plan(job.open(), behaviour.shape().alternatives(), together, _ -> {});
    return new Turn(job, plan, job.attempts() >= behaviour.holdAfter());
  }

  /** Moves a job that was not placed completely to the end. */
  void keep(Job job) {
    jobs.addLast(job);
  }

  /** Removes a job that was placed or given up. */
  void remove(Job job) {
    jobs.remove(job);
  }
}
