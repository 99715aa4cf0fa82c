package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.engine.queue.plan.Arrival;
import dev.ordinal.engine.queue.plan.Backlog;
import dev.ordinal.engine.queue.plan.Shape;
import dev.ordinal.engine.queue.plan.UnmetDemand;
import dev.ordinal.engine.queue.plan.WaitingWork;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import java.util.Optional;
import java.util.stream.Stream;

/** A job, and what each of its tasks needs. */
public record ResolvedJob(JobState state, ResolvedTask task) {
  public Job job() {
    return state.job();
  }

  public String name() {
    return job().name();
  }

  public Need need() {
    return task.need();
  }

  public Rules rules() {
    return task.rules().inGroup(job().group());
  }

  /** Returns how many tasks wait for capacity. Those that pause do not. */
  public int waiting() {
    return job().isOpen() ? state.count(JobTask.State.WAITING) - state.paused() : 0;
  }

  /** Returns the job as waiting work, if any of its tasks waits for the shipped scheduler. */
  public Optional<Backlog.Entry> entry() {
    if (waiting() == 0 || job().customScheduler() != null) {
      return Optional.empty();
    }
    boolean isGang = job().request().gang();
    return Optional.of(
        new Backlog.Entry(
            new WaitingWork(job().group(), shape(isGang ? waiting() : 1), waiting(), arrival()),
            rules(),
            task.definition().taskDefinitionArn(),
            isGang ? state.count(JobTask.State.STOPPING) : 0));
  }

  /** Returns the tasks that it has left to start, for any scheduler. */
  public Stream<UnmetDemand.Tasks> demand() {
    Shape shape = shape(job().request().gang() ? Math.max(1, waiting()) : 1);
    return Stream.of(
        new UnmetDemand.Tasks(job().group(), shape, waiting(), false),
        new UnmetDemand.Tasks(
            job().group(), shape, state.count(JobTask.State.HELD) + state.paused(), true));
  }

  Shape shape(int together) {
    TaskLimits limits = job().request().limits();
    long holdMillis =
        limits == null
            ? Overruns.NEVER
            : Overruns.endMillis(new Moment(0), limits, task.definition());
    // A gang that waits has no running tasks to avoid, so equal gangs get one shape.
    return new Shape(
        job().entitlement(),
        need(),
        job().request().gang() ? task.rules() : rules(),
        together,
        holdMillis);
  }

  public Arrival arrival() {
    return new Arrival(job().submittedAt(), job().position(), job().priorityInShare());
  }
}
