package dev.ordinal.engine.preemption;

import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.engine.preemption.plan.Allocation;
import dev.ordinal.engine.preemption.plan.PreemptionPlan;
import dev.ordinal.engine.work.Where;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.ReservationWrites;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Preemptor;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import dev.ordinal.workload.Workloads;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Writes a {@link PreemptionPlan} into a transaction. The transaction conflicts with any change
 * after which a victim is not needed, not enough or not allowed.
 *
 * @param seen the state of the plan; it does not record its reads
 */
record PreemptionWrites(
    Catalog seen, String cluster, PreemptionRequest request, PreemptionPlan plan) {
  /**
   * Stops the victims and writes the reservations. Victims that do not fit into the transaction are
   * left to the next plan.
   */
  void addTo(Draft draft) {
    var _ = Sharing.policy(draft, cluster);
    var _ = draft.view().scan(ReservationRows.rowsOf(cluster, request.owner()));
    Entitlement who = request.template().entitlement();
    String reason =
        new Preemptor(request.template().rules().group(), who.share(), who.precedence()).reason();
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
    plan.dropped().forEach(each -> ReservationWrites.delete(draft, cluster, each));
    for (Reservation each : plan.written()) {
      ReservationWrites.put(draft, cluster, byRank(each).withoutVictims(spared));
    }
    plan.written().stream()
        .filter(each -> !each.waits())
        .flatMap(each -> each.instances().stream())
        .distinct()
        .forEach(id -> readInstance(draft, id, count > 0));
    stopped.stream()
        .collect(
            Collectors.groupingBy(
                Allocation::group,
                TreeMap::new,
                Collectors.mapping(Allocation::id, Collectors.toList())))
        .forEach(
            (group, tasks) -> Workloads.recordPreemption(draft, cluster, group, tasks, reason));
    if (count > 0) {
      guardShares(draft, stopped);
    }
  }

  /** The ranks of a gang start in the order of its slots. */
  private Reservation byRank(Reservation room) {
    return request.together()
            && !room.waits()
            && request.where() instanceof Where.On(List<String> ids)
        ? room.inOrderOf(ids)
        : room;
  }

  private void readInstance(Draft draft, String id, boolean withTasks) {
    var _ = draft.view().get(Keys.RESERVED.key(cluster, id));
    if (withTasks) {
      var _ = draft.view().get(Keys.INSTANCES.key(cluster, id));
      var _ = draft.view().scan(Keys.PLACED.under(cluster, id));
      draft.writes().require(Guard.exists(Keys.AGENTS.key(cluster, id)));
    }
  }

  /**
   * Requires the shares to use as much as the plan assumed. Preemptions that depend on quotas also
   * write the cluster's stamp, so they conflict with each other.
   */
  private void guardShares(Draft draft, List<Allocation> stopped) {
    SharingPolicy policy = Sharing.policy(seen, cluster);
    String own = request.template().entitlement().share();
    List<String> shares =
        Stream.concat(Stream.of(own), stopped.stream().map(each -> each.entitlement().share()))
            .distinct()
            .filter(policy::counts)
            .toList();
    if (!shares.isEmpty()) {
      var _ = draft.view().get(Keys.RESERVED.key(cluster));
      ReservationWrites.stamp(draft, Keys.RESERVED.key(cluster), plan.written().getFirst());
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
