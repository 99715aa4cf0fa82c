package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Resources;
import java.util.HashMap;
import java.util.Map;

/**
 * Measures the use of shares against their guarantees. Stopping tasks do not count, so two requests
 * do not reclaim the same loan. As victims, the tasks with GPUs use a guarantee first, so the other
 * tasks of their share cannot make them borrowers.
 */
final class ShareUsage {

  private final ClusterSnapshot snapshot;
  private final Reservations reservations;
  private final Map<Scope, Resources> sums = new HashMap<>();

  /** Selects the allocations of a share that count. */
  record Scope(String share, boolean onlyWithGpus, boolean withReservations) {

    /** A reservation cannot make a running task a borrower. */
    static Scope of(Victim victim) {
      return new Scope(victim.share(), victim.hasGpus(), !victim.first().isTask());
    }

    static Scope of(PendingTasks pending) {
      return new Scope(pending.entitlement().share(), false, true);
    }

    boolean includes(Victim victim) {
      return includes(victim.first().entitlement(), victim.amount())
          && (victim.first().isTask()
              || (withReservations && victim.first().kind() != Allocation.Kind.WAITING));
    }

    private boolean includes(Entitlement who, Resources amount) {
      return who.share().equals(share) && (!onlyWithGpus || amount.gpuMilli() > 0);
    }
  }

  /**
   * @param reservations those that stay, unless they are victims
   */
  ShareUsage(ClusterSnapshot snapshot, Reservations reservations) {
    this.snapshot = snapshot;
    this.reservations = reservations;
  }

  Resources of(Scope scope) {
    return sums.computeIfAbsent(scope, this::sum);
  }

  private Resources sum(Scope scope) {
    Resources running =
        snapshot.instances().stream()
            .map(each -> each.usage(scope.share, scope.onlyWithGpus))
            .reduce(Resources.NONE, Resources::plus);
    return reservations.all().stream()
        .filter(each ->
            scope.withReservations
                && !each.waits()
                && scope.includes(each.entitlement(), each.amount()))
        .map(Reservation::amount)
        .reduce(running, Resources::plus);
  }
}
