package dev.ordinal.manager.metrics;

import dev.ordinal.engine.repair.CounterRepair;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.share.Quota;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import java.util.Collection;

/** The metrics of a cluster's quotas, reservations, pauses and repairs. They parse no task. */
final class ShareMetrics {
  private ShareMetrics() {}

  static void write(Catalog seen, String cluster, MetricPage page) {
    SharingPolicy policy = Sharing.policy(seen, cluster);
    page.counter(
        "cluster_repairs",
        CounterRepair.count(seen, cluster),
        "Transactions that corrected wrong counters.");
    Collection<Reservation> reservations = ReservationRows.in(seen, cluster).all();
    page.gauge(
        "cluster_reservations",
        reservations.size(),
        "Reservations of capacity, each for one task or gang.");
    page.gauge(
        "cluster_preempted_tasks",
        reservations.stream().flatMap(each -> each.victims().stream()).distinct().count(),
        "Preempted tasks whose successors have not started yet.");
    policy
        .paused()
        .forEach(name ->
            page.with("scheduler", name)
                .gauge("scheduler_paused", 1, "An operator has paused the scheduler."));
    policy
        .quotas()
        .forEach((share, quota) ->
            write(quota, Sharing.usage(seen, cluster, share), page.with("share", share)));
  }

  private static void write(Quota quota, Resources used, MetricPage ofShare) {
    for (Resources.Kind kind : Resources.Kind.values()) {
      MetricPage page = ofShare.with("resource", kind.word());
      page.gauge("share_used", amount(used, kind), "What the tasks of a share with a quota use.");
      page.gauge("share_guarantee", amount(quota.guarantee(), kind), "The share's guarantee.");
      if (quota.ceiling().get(kind) < Resources.NO_LIMIT) {
        page.gauge("share_ceiling", amount(quota.ceiling(), kind), "The share's ceiling.");
      }
    }
  }

  private static double amount(Resources all, Resources.Kind kind) {
    return Double.parseDouble(kind.number(all.get(kind)));
  }
}
