package dev.ordinal.engine.preemption;

import com.google.common.collect.ImmutableMultiset;
import dev.ordinal.engine.preemption.plan.FailedSearches;
import dev.ordinal.engine.preemption.plan.PendingTasks;
import dev.ordinal.engine.preemption.plan.PreemptionOptions;
import dev.ordinal.engine.preemption.plan.PreemptionPlanner;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.waiting.Objection;
import dev.ordinal.scheduler.chain.Rules;
import java.util.List;

/** Finds the rules that keep work from preempting, by a dry run. */
public record Objections(Catalog seen, String cluster) {

  public List<Objection> to(PreemptionRequest request) {
    return Preemption.dryRun(seen, request, options(), seen.documents().now()).objections();
  }

  /** Returns them for the slots that an owner waits for. Only its scheduler knows its request. */
  public List<Objection> toReservationOf(String owner) {
    return ReservationRows.in(seen, cluster).of(owner).stream()
        .filter(each -> each.waits() && !each.slots().isEmpty())
        .findFirst()
        .map(each ->
            PreemptionPlanner.plan(
                    tasksOf(each),
                    new CatalogSnapshot(seen, cluster, seen.documents().now()),
                    _ -> true,
                    new FailedSearches())
                .objections())
        .orElse(List.of());
  }

  private PendingTasks tasksOf(Reservation waiting) {
    Slot slot = waiting.slots().getFirst();
    return new PendingTasks(
        waiting.owner(),
        waiting.entitlement(),
        slot.need(),
        new Rules(waiting.owner(), List.of(), false, List.of()),
        waiting.slots().size(),
        true,
        ImmutableMultiset.copyOf(waiting.slots().stream().map(Slot::instance).toList()),
        options(),
        PendingTasks.History.NONE,
        Overruns.NEVER);
  }

  private PreemptionOptions options() {
    return new PreemptionOptions(Preemption.scope(seen, cluster), false);
  }
}
