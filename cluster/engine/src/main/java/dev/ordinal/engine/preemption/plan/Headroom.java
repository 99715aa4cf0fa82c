package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Resources;
import java.util.List;
import java.util.stream.Stream;

/**
 * Says how much the share of the pending tasks may still use below its ceiling.
 *
 * @param amount negative for a share above a lowered ceiling
 */
record Headroom(PendingTasks pending, Resources amount) {

  /** The reservations that come before the pending tasks count as used. */
  static Headroom of(PendingTasks pending, ClusterSnapshot snapshot, Reservations ahead) {
    Entitlement who = pending.entitlement();
    return snapshot.policy().counts(who.share())
        ? new Headroom(
            pending,
            snapshot
                .policy()
                .quota(who.share())
                .ceiling()
                .minus(snapshot.usage(who.share()))
                .minus(ahead.promisedBefore(who, pending.owner())))
        : unlimited(pending);
  }

  static Headroom unlimited(PendingTasks pending) {
    return new Headroom(pending, Resources.UNLIMITED);
  }

  /** Returns how many of the pending tasks it admits. */
  int tasks() {
    Resources each = pending.amount(1);
    return Stream.of(Resources.Kind.values())
        .filter(kind -> each.get(kind) > 0)
        .mapToInt(kind -> Math.clamp(amount.get(kind) / each.get(kind), 0, pending.count()))
        .min()
        .orElse(pending.count());
  }

  boolean isAmple() {
    return tasks() == pending.count();
  }

  Headroom afterStarting(int tasks) {
    return new Headroom(pending, amount.minus(pending.amount(tasks)));
  }

  /** Returns the headroom once the share's stopping tasks have ended. */
  Headroom afterStops(ClusterSnapshot snapshot) {
    return isAmple()
        ? this
        : without(
            snapshot.instances().stream()
                .flatMap(each -> each.stopping().stream())
                .filter(task -> pending.reliesOn(task, snapshot.now())));
  }

  Headroom without(Selection chosen) {
    return new Headroom(pending, amount.plus(chosen.stoppedOf(pending.entitlement().share())));
  }

  Headroom without(Stream<Allocation> leaving) {
    return new Headroom(pending, amount.plus(Allocation.sum(leaving.filter(this::counts))));
  }

  /**
   * Returns whether the victim has a resource of which the pending tasks need more than is left.
   */
  boolean isRelievedBy(Victim victim) {
    return exceededBy(pending.amount(pending.count())).stream()
        .anyMatch(kind -> victim.amount().get(kind) > 0);
  }

  /** Returns whether this is a task of the share. */
  boolean counts(Allocation allocation) {
    return allocation.isTask()
        && allocation.entitlement().share().equals(pending.entitlement().share());
  }

  /** Returns the resources whose ceiling the chosen slots exceed, once the victims have left. */
  List<Resources.Kind> exceededBy(Selection chosen) {
    Resources wanted = pending.amount(chosen.tasks());
    return wanted.fitsIn(amount) ? List.of() : without(chosen).exceededBy(wanted);
  }

  private List<Resources.Kind> exceededBy(Resources wanted) {
    return Stream.of(Resources.Kind.values())
        .filter(kind -> wanted.get(kind) > Math.max(0, amount.get(kind)))
        .toList();
  }
}
