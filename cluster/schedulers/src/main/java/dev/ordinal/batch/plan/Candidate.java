package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.Comparator;

/** A job, and what each of its tasks needs. */
public record Candidate(JobState state, Shape shape) {
  /** The oldest first. */
  static final Comparator<Candidate> BY_AGE =
      Comparator.comparingLong((Candidate each) -> each.job().submittedAt().millis())
          .thenComparingInt(each -> each.job().position())
          .thenComparing(Candidate::name);

  /** The order within a share: the highest rank first, then the oldest. */
  static final Comparator<Candidate> ORDER =
      Comparator.comparing(Candidate::entitlement, Entitlement.BY_RANK)
          .reversed()
          .thenComparing(BY_AGE);

  public Job job() {
    return state.job();
  }

  public String name() {
    return job().name();
  }

  public Need need() {
    return shape.need();
  }

  public Rules rules() {
    return shape.rules().inGroup(job().group());
  }

  /** A gang that waits has no running tasks to avoid. */
  Shape.Demands demands() {
    return new Shape.Demands(
        need(),
        shape.definition().placementConstraints(),
        job().request().settingsOrNone().topologyOrAny(),
        shape.rules().distinctInstance() && !job().request().gang() ? job().group() : null);
  }

  public Entitlement entitlement() {
    return job().request().entitlement();
  }

  /** See {@link Overruns#endMillis}. */
  public long endMillis(Moment launch) {
    TaskLimits limits = job().request().limits();
    return limits == null ? Overruns.NEVER : Overruns.endMillis(launch, limits, shape.definition());
  }

  public boolean hasTimeLimit() {
    TaskLimits limits = job().request().limits();
    return limits != null && limits.runSeconds() != null;
  }

  String share() {
    return job().request().share();
  }

  /** How many tasks wait for room. Those that pause do not. */
  public int waiting() {
    return !job().isOpen() ? 0 : state.count(JobTask.State.WAITING) - state.paused();
  }

  /** How many tasks must find a place for any to start. */
  public int together() {
    return job().request().gang() ? waiting() : 1;
  }

  /** Whether it is a gang whose old tasks must stop first. */
  boolean isRestarting() {
    return job().request().gang() && state.count(JobTask.State.STOPPING) > 0;
  }
}
