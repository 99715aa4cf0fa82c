package dev.ordinal.experiment.cell;

import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.experiment.placement.NodeChoice;
import dev.ordinal.experiment.placement.Placer;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The jobs waiting for one scheduler. */
final class JobQueue {
  private final Behaviour behaviour;
  private final Placer placer;

  /** Includes the job that the scheduler is thinking about. */
  private final Set<Job> jobs = new LinkedHashSet<>();

  /**
   * The next job.
   *
   * @param plan placements for those of its open tasks that fit
   * @param held whether the scheduler reserves the room before it thinks
   */
  record Turn(Job job, List<NodeChoice> plan, boolean held) {}

  JobQueue(Behaviour behaviour, Placer placer) {
    this.behaviour = behaviour;
    this.placer = placer;
  }

  boolean isEmpty() {
    return jobs.isEmpty();
  }

  void add(Job job) {
    jobs.add(job);
  }

  /** Chooses the next job by what is free now; empty if the scheduler must wait for more room. */
  Optional<Turn> next() {
    boolean together = behaviour.shape().commit() == CommitMode.GANG;
    for (Job job : jobs) {
      List<NodeChoice> plan =
          placer.plan(job.open(), behaviour.shape().alternatives(), together, _ -> {});
      if (!plan.isEmpty() || behaviour.discipline() == Discipline.ROUND_ROBIN) {
        return Optional.of(new Turn(job, plan, job.attempts() >= behaviour.holdAfter()));
      }
      if (behaviour.discipline() == Discipline.STRICT) {
        return Optional.empty();
      }
    }
    return Optional.empty();
  }

  /** Handles a job that was not placed completely. */
  void keep(Job job) {
    if (behaviour.discipline() == Discipline.ROUND_ROBIN) {
      jobs.remove(job);
      jobs.add(job);
    }
  }

  /** Removes a job that was placed or given up. */
  void remove(Job job) {
    jobs.remove(job);
  }
}
