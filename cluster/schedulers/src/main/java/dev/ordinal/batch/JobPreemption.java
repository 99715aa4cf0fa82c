package dev.ordinal.batch;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.batch.plan.Backlog;
import dev.ordinal.batch.plan.Candidate;
import dev.ordinal.batch.plan.ClusterView;
import dev.ordinal.batch.plan.QueuePlanner;
import dev.ordinal.batch.plan.Turn;
import dev.ordinal.engine.preemption.Preemption;
import dev.ordinal.engine.preemption.PreemptionRequest;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.work.Where;
import dev.ordinal.manager.reservation.Reservation;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Decides with which options the jobs of a queue ask the engine for preemption and reservations.
 */
final class JobPreemption {
  /** A job keeps its reservation when another becomes the first, so there can be several. */
  private static final int WAITING_MAX = 16;

  private final Preemption preemption;

  /**
   * The first job of these lines has a waiting reservation in this pass. One line waits for
   * capacity, and one for each ceiling.
   */
  private final Set<String> served = new HashSet<>();

  JobPreemption(Preemption preemption) {
    this.preemption = preemption;
  }

  /** Returns the request for all waiting tasks of a job. */
  static PreemptionRequest request(Candidate job) {
    int next = job.state().waiting(1).getFirst();
    Slice slice = job.state().slice(Slice.Id.ofTask(job.name(), next).index());
    return new PreemptionRequest(
        job.job().group(),
        JobItems.template(job, next),
        job.waiting(),
        job.job().request().gang(),
        Where.BEST,
        now -> JobRows.isUnchanged(now, slice));
  }

  boolean hasReservations() {
    return !preemption.reservations().owners(Job.GROUP).isEmpty();
  }

  /** Returns nothing if a request would change nothing. */
  Optional<PreemptionOptions> options(Turn turn, CatalogClusterView view) {
    if (turn.claim() == Turn.Claim.NOTHING) {
      return Optional.empty();
    }
    Candidate job = turn.candidate();
    boolean waits =
        view.isOld(job)
            && !served.contains(line(turn))
            && view.holders().stream().filter(this::waitsForRoom).count() < WAITING_MAX;
    PreemptionOptions options = new PreemptionOptions(view.scope(), waits);
    return Optional.of(options)
        .filter(_ -> preemption.mayHelp(job.job().group(), job.entitlement(), options));
  }

  private boolean waitsForRoom(String job) {
    return preemption.reservations().of(Job.GROUP + job).stream()
        .anyMatch(each -> each.waits() && !each.slots().isEmpty());
  }

  boolean hasEstimate(Candidate job) {
    return preemption.reservations().of(job.job().group()).stream()
        .anyMatch(each -> each.estimate() != null);
  }

  private static String line(Turn turn) {
    return turn.claim() == Turn.Claim.QUOTA ? turn.candidate().entitlement().share() : "";
  }

  /**
   * Makes the job's request, and returns whether anything has changed. {@code job} includes the
   * starts of its turn.
   */
  boolean reserve(Turn turn, Candidate job, PreemptionOptions options) {
    boolean hasChanged = job.waiting() > 0 && preemption.reserve(request(job), options);
    if (preemption.reservations().of(job.job().group()).stream().anyMatch(Reservation::waits)) {
      served.add(line(turn));
    }
    return hasChanged;
  }

  /**
   * Begins a pass. It releases the reservations of jobs that no longer wait, or that the pass keeps
   * from starting.
   */
  void begin(QueuePlanner.Pass pass, Backlog backlog, ClusterView view) {
    served.clear();

    Set<String> idle = new TreeSet<>(view.holders());
    pass.turns().stream()
        .filter(turn -> turn.claim() != Turn.Claim.NOTHING || !turn.places().isEmpty())
        .forEach(turn -> idle.remove(turn.candidate().name()));
    idle.stream()
        .filter(name ->
            !pass.isCutShort() || backlog.job(name).filter(job -> job.waiting() > 0).isEmpty())
        .forEach(name -> preemption.release(Job.GROUP + name));
  }
}
