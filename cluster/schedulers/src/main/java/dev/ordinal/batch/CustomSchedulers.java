package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.PlanReasons;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.Optional;

/** Says which custom schedulers run in a cluster, and why their jobs wait. */
public record CustomSchedulers(Catalog seen, String cluster) {
  public boolean isPresent(String scheduler) {
    return seen.schedulers().stream()
        .anyMatch(each -> each.scheduler().equals(scheduler) && cluster.equals(each.cluster()));
  }

  /** Returns why a job waits for its custom scheduler; empty for any other job. */
  static Optional<Diagnosis> diagnose(Catalog seen, JobState state) {
    Job job = state.job();
    return job.customScheduler() == null
            || !job.isOpen()
            || state.count(JobTask.State.WAITING) == state.paused()
        ? Optional.empty()
        : Optional.of(new CustomSchedulers(seen, job.request().cluster()).diagnose(job));
  }

  /** The same in one line. */
  static Optional<String> explain(Catalog seen, JobState state) {
    return diagnose(seen, state).map(found -> Printable.line(String.join(" ", found.sentences())));
  }

  private Diagnosis diagnose(Job job) {
    String scheduler = job.scheduler();
    if (Sharing.policy(seen, cluster).isPaused(scheduler)) {
      return Diagnosis.of(new WaitReason.Paused(scheduler));
    } else if (isStarting(job)) {
      return Diagnosis.of(
          Diagnosis.Cause.STARTING,
          "Scheduler %s has placed it on the room of stopping tasks.".formatted(scheduler));
    } else if (!isPresent(scheduler)) {
      return Diagnosis.of(
          Diagnosis.Cause.NO_SCHEDULER,
          "Its scheduler %s is not running. %s".formatted(scheduler, remedy()));
    }
    return Diagnosis.of(
        Diagnosis.Cause.STARTING,
        PlanReasons.find(seen, cluster, scheduler, job.name())
            .orElse("It waits for its scheduler %s.".formatted(scheduler)));
  }

  private boolean isStarting(Job job) {
    Reservations all = ReservationRows.in(seen, cluster);
    return all.owners(JobUnit.queueOf(job.scheduler()).ownerPrefix() + job.name()).stream()
        .filter(owner -> !all.of(owner).getFirst().waits())
        .flatMap(owner -> JobUnit.sliceOf(owner).stream())
        .anyMatch(slice -> slice.job().equals(job.name()));
  }

  private String remedy() {
    long seconds = Queue.of(seen, cluster).takeoverSeconds();
    return seconds == 0
        ? "Start it, or set 'ordinal batch queue --takeover-after TIME'."
        : "The shipped one takes the job after %d s of absence.".formatted(seconds);
  }
}
