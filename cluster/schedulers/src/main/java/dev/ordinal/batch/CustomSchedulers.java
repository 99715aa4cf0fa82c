package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.plan.JobUnit;
import dev.ordinal.common.Printable;
import dev.ordinal.kit.TaskQueue;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.PlanReasons;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.diagnosis.Diagnosis;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Says which custom schedulers run in a cluster, and why their jobs wait. */
public record CustomSchedulers(Catalog seen, String cluster) {
  public boolean isPresent(String scheduler) {
    return seen.schedulers().stream()
        .anyMatch(each -> each.scheduler().equals(scheduler) && cluster.equals(each.cluster()));
  }

  /** Returns a warning for each custom scheduler of these new jobs that does not run. */
  List<String> warnings(List<Job> jobs) {
    return jobs.stream()
        .flatMap(job -> Stream.ofNullable(job.customScheduler()))
        .distinct()
        .filter(name -> !isPresent(name))
        .map("The scheduler %s is not running."::formatted)
        .toList();
  }

  /** Describes the rows and jobs that wait for a custom scheduler, if there are any. */
  Optional<Diagnosis> diagnoseQueue(String scheduler) {
    return Stream.concat(
            new RowAdapter(seen, new TaskQueue(cluster, scheduler)).diagnose(),
            diagnoseJobs(scheduler).stream())
        .reduce(Diagnosis::and);
  }

  private Optional<Diagnosis> diagnoseJobs(String scheduler) {
    List<JobState> waiting =
        JobRows.all(seen, "")
            .filter(state ->
                waits(state)
                    && state.job().scheduler().equals(scheduler)
                    && state.job().request().cluster().equals(cluster))
            .toList();
    return waiting.stream()
        .min(Comparator.comparingLong(state -> state.job().submittedAt().millis()))
        .map(oldest ->
            reason(oldest)
                .after(
                    "Scheduler %s has %s. The oldest is %s."
                        .formatted(
                            scheduler,
                            Phrases.count(waiting.size(), "waiting job"),
                            oldest.job().name())));
  }

  private static boolean waits(JobState state) {
    return state.job().customScheduler() != null
        && state.job().isOpen()
        && state.count(JobTask.State.WAITING) > state.paused();
  }

  /** Returns why a job waits for its custom scheduler; empty for any other job. */
  static Optional<Diagnosis> diagnose(Catalog seen, JobState state) {
    return Optional.of(state)
        .filter(CustomSchedulers::waits)
        .map(new CustomSchedulers(seen, state.job().request().cluster())::reason);
  }

  /** The same in one line. */
  static Optional<String> explain(Catalog seen, JobState state) {
    return diagnose(seen, state).map(found -> Printable.line(String.join(" ", found.sentences())));
  }

  private Diagnosis reason(JobState state) {
    return ceilingInTheWay(state)
        .map(Diagnosis::of)
        .orElseGet(() -> reasonOfScheduler(state.job()));
  }

  /** Returns the ceiling that the job alone exceeds, so that no plan can start it. */
  private Optional<WaitReason> ceilingInTheWay(JobState state) {
    String share = state.job().request().share();
    Quota quota = Sharing.policy(seen, cluster).quota(share);
    return quota.ceiling().equals(Resources.UNLIMITED)
        ? Optional.empty()
        : new JobResolver()
            .resolve(seen, state)
            .flatMap(job -> quota.exceededBy(Resources.NONE, new JobUnit(job, 0).shape().amount()))
            .map(kind -> new WaitReason.AtCeiling(share, kind, quota.ceiling().get(kind)));
  }

  private Diagnosis reasonOfScheduler(Job job) {
    String scheduler = job.scheduler();
    if (Sharing.policy(seen, cluster).isPaused(scheduler)) {
      return Diagnosis.of(new WaitReason.Paused(scheduler));
    } else if (hasReservation(job, each -> !each.waits())) {
      return Diagnosis.of(
          Diagnosis.Cause.STARTING,
          "Scheduler %s has placed it on the room of stopping tasks.".formatted(scheduler));
    } else if (!isPresent(scheduler)) {
      return Diagnosis.of(
          Diagnosis.Cause.NO_SCHEDULER,
          "Its scheduler %s is not running. %s".formatted(scheduler, remedy()));
    }
    Diagnosis planned =
        Diagnosis.of(
            Diagnosis.Cause.STARTING,
            PlanReasons.find(seen, cluster, scheduler, job.name())
                .orElse("It waits for its scheduler %s.".formatted(scheduler)));
    return hasReservation(job, Reservation::waits)
        ? planned.and(
            Diagnosis.of(
                Diagnosis.Cause.STARTING,
                "It has reserved room, and waits for running tasks to end."))
        : planned;
  }

  private boolean hasReservation(Job job, Predicate<Reservation> kind) {
    Reservations all = ReservationRows.in(seen, cluster);
    return all.owners(JobUnit.queueOf(job.scheduler()).ownerPrefix() + job.name()).stream()
        .filter(owner -> kind.test(all.of(owner).getFirst()))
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
