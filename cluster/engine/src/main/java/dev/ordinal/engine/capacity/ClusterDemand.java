package dev.ordinal.engine.capacity;

import dev.ordinal.engine.queue.plan.UnmetDemand;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.function.Function;

/**
 * What waits in a cluster, and what the cluster has.
 *
 * @param waiting the oldest first
 * @param instances with their reserved capacity as free
 * @param usage tells what a share has now
 */
public record ClusterDemand(
    List<UnmetDemand.Tasks> waiting,
    List<Instance> instances,
    Reservations reservations,
    SharingPolicy policy,
    Function<String, Resources> usage) {

  public ClusterDemand {
    waiting = List.copyOf(waiting);
    instances = List.copyOf(instances);
  }
}
