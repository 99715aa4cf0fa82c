package dev.ordinal.engine.queue.plan;

import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.manager.reservation.Reservations;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * A spec describes the queue of one scheduler.
 *
 * @param ownerPrefix the owners of its work begin with this text
 * @param backfill whether its work may pass its earlier work that does not fit
 * @param preemption whether it preempts its own tasks while the cluster's preemption is off
 */
public record QueueSpec(
    String scheduler, String ownerPrefix, boolean backfill, boolean preemption) {
  public static QueueSpec of(String scheduler, String ownerPrefix) {
    return new QueueSpec(scheduler, ownerPrefix, true, false);
  }

  /** Returns whose tasks its work may preempt. */
  public PreemptionOptions.Scope scope(ClusterView view) {
    if (view.preempts()) {
      return PreemptionOptions.Scope.ALL;
    }

    return preemption ? PreemptionOptions.Scope.OWN_SCHEDULER : PreemptionOptions.Scope.NONE;
  }

  /** Returns the owners in this queue that have a reservation. */
  public SortedSet<String> holders(Reservations all) {
    return new TreeSet<>(all.owners(ownerPrefix));
  }
}
