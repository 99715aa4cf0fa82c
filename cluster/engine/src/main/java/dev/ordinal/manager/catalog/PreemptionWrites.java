package dev.ordinal.manager.catalog;

import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.EventSubject;
import dev.ordinal.manager.model.Preemptor;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.ServiceAction;
import dev.ordinal.manager.preemption.Allocation;
import dev.ordinal.manager.preemption.PendingTasks;
import dev.ordinal.manager.preemption.PreemptionPlan;
import dev.ordinal.manager.preemption.Reservation;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The transaction of a {@link PreemptionPlan}. It conflicts with whatever could make a victim
 * needless, useless or forbidden.
 *
 * @param seen the state of the plan; it does not record its reads
 */
@Internal
public record PreemptionWrites(
    Catalog seen, String cluster, PendingTasks pending, PreemptionPlan plan) {
  /**
   * Stops the victims and writes the reservations. Victims that do not fit into the transaction are
   * left to the next plan.
   */
  public void addTo(Draft draft) {
    var _ = Sharing.policy(draft, cluster);
    var _ = draft.view().scan(ReservationRows.rowsOf(cluster, pending.owner()));
    Entitlement who = pending.entitlement();
    String reason = new Preemptor(pending.rules().group(), who.share(), who.precedence()).reason();
    int count =
        draft.changeSome(
            plan.victims(),
            (part, victim) -> {
              var _ = part.view().get(Keys.PROTECTED.key(cluster, victim.id()));
              part.stop(cluster, victim.id(), reason);
            });
    List<Allocation> stopped = plan.victims().subList(0, count);
    Set<String> spared =
        plan.victims().stream().skip(count).map(Allocation::id).collect(Collectors.toSet());
    plan.dropped().forEach(each -> ReservationRows.delete(draft, cluster, each));
    for (Reservation each : plan.written()) {
      ReservationRows.put(draft, cluster, each.withoutVictims(spared));
    }
    plan.written().stream()
        .filter(each -> !each.waits())
        .flatMap(each -> each.instances().stream())
        .distinct()
        .forEach(id -> readInstance(draft, id, count > 0));
    stopped.stream()
        .collect(Collectors.groupingBy(Allocation::group, TreeMap::new, Collectors.toList()))
        .forEach((group, tasks) ->
            ReplacementReservations.service(draft, cluster, group)
                .ifPresent(service -> tell(draft, service, tasks, reason)));
    if (count > 0) {
      guardShares(draft, stopped);
    }
  }

  private void readInstance(Draft draft, String id, boolean withTasks) {
    var _ = draft.view().get(Keys.RESERVED.key(cluster, id));
    if (withTasks) {
      var _ = draft.view().get(Keys.INSTANCES.key(cluster, id));
      var _ = draft.view().scan(Keys.PLACED.under(cluster, id));
      draft.writes().require(Guard.exists(Keys.AGENTS.key(cluster, id)));
    }
  }

  /** The event also makes this conflict with others that stop tasks of the service. */
  private void tell(Draft draft, Service service, List<Allocation> tasks, String reason) {
    String first = tasks.getFirst().id();
    String message =
        "(service %s) has lost %d tasks: (task %s)%s. %s."
            .formatted(
                service.serviceName(), tasks.size(), first, tasks.size() > 1 ? " …" : "", reason);
    draft.put(
        cluster,
        service.telling(
            ReservationRows.hash(first),
            seen.documents().now(),
            message,
            EventSubject.of(ServiceAction.OTHER)));
  }

  /**
   * Preemptions that depend on quotas take turns by the cluster's stamp. The shares must still use
   * as much as the plan assumed.
   */
  private void guardShares(Draft draft, List<Allocation> stopped) {
    SharingPolicy policy = Sharing.policy(seen, cluster);
    String own = pending.entitlement().share();
    List<String> shares =
        Stream.concat(Stream.of(own), stopped.stream().map(each -> each.entitlement().share()))
            .distinct()
            .filter(policy::counts)
            .toList();
    if (!shares.isEmpty()) {
      var _ = draft.view().get(Keys.RESERVED.key(cluster));
      ReservationRows.stamp(draft, Keys.RESERVED.key(cluster), plan.written().getFirst());
    }
    for (String share : shares) {
      Resources used = Sharing.usage(seen, cluster, share);
      for (Resources.Kind kind : Resources.Kind.values()) {
        Key counter = Sharing.usageKey(cluster, share, kind);
        long guarantee = policy.quota(share).guarantee().get(kind);
        if (share.equals(own)) {
          long wanted = plan.held().stream().mapToLong(each -> each.amount().get(kind)).sum();
          long limit =
              used.get(kind) + wanted <= guarantee
                  ? guarantee
                  : policy.quota(share).ceiling().get(kind);
          draft
              .writes()
              .require(Guard.counterAtMost(counter, Math.max(used.get(kind), limit - wanted)));
        } else if (guarantee > 0) {
          long lost =
              stopped.stream()
                  .filter(each -> each.entitlement().share().equals(share))
                  .mapToLong(each -> each.slot().amount().get(kind))
                  .sum();
          draft
              .writes()
              .require(Guard.counterAtLeast(counter, Math.min(used.get(kind), guarantee + lost)));
        }
      }
    }
  }
}
