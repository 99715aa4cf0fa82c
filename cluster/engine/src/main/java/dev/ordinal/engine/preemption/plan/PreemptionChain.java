package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Rules;
import java.util.List;
import java.util.Optional;

/**
 * Foresees a chain of preemptions. A victim within its share's guarantee takes that guarantee back
 * at once, and so stops a borrower. If stopping the borrower is enough, the victim should run on.
 */
record PreemptionChain(SearchSpace space) {
  /** Returns whether the selection stops a task of a share that still has its guarantee to use. */
  boolean mayFollow(Selection chosen) {
    PendingTasks pending = space.pending();
    return space.mode() == SearchSpace.Mode.PREEMPT
        && !chosen.stoppedOf(pending.entitlement().share()).equals(Resources.NONE)
        && new GuaranteeRule(space).reclaims();
  }

  /**
   * Returns whether the victims of {@code first} would need the capacity of each further one of
   * {@code other}.
   */
  boolean leadsTo(Selection first, Selection other) {
    List<Victim> further =
        other.victims().values().stream().filter(each -> !first.has(each)).toList();
    List<ClusterSnapshot.Restart> returning =
        first.victims().values().stream()
            .filter(each ->
                !other.has(each) && each.share().equals(space.pending().entitlement().share()))
            .flatMap(each -> each.members().stream())
            .flatMap(each -> restart(each).stream())
            .toList();
    Selection both = with(first, further);
    Relocation relocation = new Relocation(space);
    long placeable = relocation.placeable(returning, both);
    return further.stream()
        .allMatch(each -> relocation.placeable(returning, both.without(each)) < placeable);
  }

  private static Selection with(Selection chosen, List<Victim> more) {
    Selection all = chosen;
    for (Victim each : more) {
      all = all.with(each);
    }
    return all;
  }

  /** Only the size is known of a gang's task or a wish. A task of RunTask does not return. */
  private Optional<ClusterSnapshot.Restart> restart(Allocation victim) {
    if (!victim.isTask() || victim.entitlement().scheduler().equals(Entitlement.RUN_TASK)) {
      return Optional.empty();
    }

    Rules anywhere = new Rules(victim.group(), List.of(), false, List.of());
    return space
        .snapshot()
        .restart(victim)
        .or(() -> Optional.of(new ClusterSnapshot.Restart(victim.slot().need(), anywhere)));
  }
}
