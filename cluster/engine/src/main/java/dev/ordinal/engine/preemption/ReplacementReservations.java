package dev.ordinal.engine.preemption;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.ReservationWrites;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.workload.Daemon;
import dev.ordinal.workload.Workloads;

/**
 * Reserves resources for services and daemons, in the transaction that would otherwise offer them
 * to all schedulers. The owner's scheduler uses the reservation or deletes it.
 *
 * @param seen does not record its reads, because an outdated answer costs only a needless
 *     reservation
 */
public record ReplacementReservations(Catalog seen, Draft draft) {
  /** Reserves the resources of a task that ends with this update, if another will replace it. */
  public void afterUpdate(Task before, Task.Progress after) {
    String cluster = before.clusterName();
    if (after.isStopped()
        && !before.progress().isStopped()
        && !after.wasPreempted()
        && new Workloads(seen, cluster).replaces(before)
        && seen.instance(cluster, before.instanceId())
            .filter(each -> each.status() == ContainerInstance.Status.ACTIVE)
            .isPresent()) {
      Slot slot = Slot.of(before.instanceId(), Charges.taken(seen, before), before.gpuIds());
      reserve(cluster, before.id(), before.group(), before.entitlement(), slot);
    }
  }

  /**
   * Reserves resources on a new instance for each daemon that fits there, the highest rank first.
   */
  public void onNewInstance(String cluster, String id, ContainerInstance machine) {
    Instance left = InstanceState.empty(cluster, id, machine).forPlacement();

    for (Daemon daemon : new Workloads(seen, cluster).daemons()) {
      if (Planner.obstacle(left, daemon.need(), daemon.rules()) == null) {
        String group = daemon.rules().group();
        reserve(
            cluster,
            id,
            group,
            daemon.entitlement(),
            Slot.of(id, daemon.need(), left.free().gpusFor(daemon.need().gpu())));
        left = left.with(daemon.need(), group);
      }
    }
  }

  private void reserve(String cluster, String cause, String group, Entitlement who, Slot slot) {
    if (!Sharing.policy(seen, cluster).isPaused(who.scheduler())) {
      ReservationWrites.put(
          draft,
          cluster,
          Reservation.replacing(
              ReservationRows.hash(group + "/" + cause), group, who, slot, seen.documents().now()));
    }
  }
}
