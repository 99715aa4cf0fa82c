package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.share.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Decides which allocations the pending tasks may preempt.
 *
 * <p>Within a share, only a higher rank preempts. Another share loses only what it borrows: to a
 * higher rank, or to a share that stays within its guarantee. So a victim can never preempt its
 * preemptor.
 */
final class VictimRule {
  private final PendingTasks pending;
  private final ClusterSnapshot snapshot;
  private final Map<String, Resources> running = new HashMap<>();
  private final Map<String, Resources> reserved = new HashMap<>();

  /**
   * @param reservations those that stay, unless they are victims
   */
  VictimRule(PendingTasks pending, ClusterSnapshot snapshot, Reservations reservations) {
    this.pending = pending;
    this.snapshot = snapshot;
    reservations.all().stream()
        .filter(each -> !each.waits())
        .forEach(
            each -> reserved.merge(each.entitlement().share(), each.amount(), Resources::plus));
  }

  /** Returns whether the share stays within its guarantee with so many of the pending tasks. */
  boolean reclaims(int tasks) {
    String share = pending.entitlement().share();
    Resources wanted = pending.amount(pending.together() ? pending.count() : tasks);
    return pending.options().scope() == PreemptionOptions.Scope.ALL
        && isGuaranteed(share, wanted, wanted.plus(reserved(share)));
  }

  /**
   * Returns whether a unit may be preempted.
   *
   * @param earlier the victims that were chosen before it
   * @param tasks how many of the pending tasks fit then
   */
  boolean allows(List<Allocation> unit, List<Allocation> earlier, int tasks) {
    Allocation first = unit.getFirst();
    return isInScope(first)
        && yields(unit, earlier, tasks)
        && unit.stream().allMatch(this::canStop)
        && keepsMinimum(first, earlier);
  }

  private boolean isInScope(Allocation victim) {
    return victim.kind() != Allocation.Kind.REPLACEMENT
        && !victim.group().equals(pending.owner())
        && switch (pending.options().scope()) {
          case NONE -> false;
          case OWN_SCHEDULER ->
              victim.entitlement().scheduler().equals(pending.entitlement().scheduler());
          case ALL -> true;
        };
  }

  private boolean canStop(Allocation victim) {
    return !victim.isTask()
        || (victim.stopMillis() <= pending.options().stopMillisMax()
            && !snapshot.isProtected(victim));
  }

  private boolean yields(List<Allocation> unit, List<Allocation> earlier, int tasks) {
    Allocation victim = unit.getFirst();
    String share = victim.entitlement().share();
    boolean isLower = pending.entitlement().outranks(victim.entitlement());
    if (share.equals(pending.entitlement().share())) {
      return isLower;
    }
    boolean isReclaimed = (isLower || victim.kind() != Allocation.Kind.DAEMON) && reclaims(tasks);
    if (!isLower && !isReclaimed) {
      return false;
    }
    Resources amount = sum(unit.stream());
    Resources lost =
        sum(
            earlier.stream()
                .filter(each ->
                    each.entitlement().share().equals(share)
                        && (each.isTask() || !victim.isTask())));
    // A waiting reservation is not among the reserved amounts.
    Resources coming =
        victim.isTask() ? Resources.NONE : amount.plus(reserved(share).above(amount));
    // A share may reclaim a task that is partly borrowed. A borrower needs all of it to be.
    Resources ignored = isReclaimed ? Resources.NONE : amount.above(new Resources(1, 1, 1));
    return !isGuaranteed(share, amount, coming.minus(lost).minus(ignored));
  }

  /**
   * Returns whether the share's guarantee covers a task of this size, if the share uses {@code
   * more} than now. A resource counts only if the task uses it and it has a guarantee.
   */
  private boolean isGuaranteed(String share, Resources size, Resources more) {
    Resources guarantee = snapshot.policy().quota(share).guarantee();
    List<Resources.Kind> kinds =
        Stream.of(Resources.Kind.values())
            .filter(kind -> size.get(kind) > 0 && guarantee.get(kind) > 0)
            .toList();
    return !kinds.isEmpty()
        && kinds.stream()
            .allMatch(kind -> running(share).get(kind) + more.get(kind) <= guarantee.get(kind));
  }

  private boolean keepsMinimum(Allocation victim, List<Allocation> earlier) {
    return !victim.isLongRunning()
        || Stream.concat(earlier.stream(), Stream.of(victim))
                .filter(each ->
                    each.isTask()
                        && each.group().equals(victim.group())
                        && snapshot.isHealthy(each))
                .count()
            <= snapshot.spareTasks(victim.group());
  }

  private Resources reserved(String share) {
    return reserved.getOrDefault(share, Resources.NONE);
  }

  /**
   * Returns the share's usage without its stopping tasks, so that two requests do not reclaim the
   * same resources.
   */
  private Resources running(String share) {
    return running.computeIfAbsent(
        share,
        _ ->
            snapshot
                .usage(share)
                .minus(
                    sum(
                        snapshot.instances().stream()
                            .flatMap(each -> each.stopping().stream())
                            .filter(task -> task.entitlement().share().equals(share)))));
  }

  static Resources sum(Stream<Allocation> allocations) {
    return allocations.map(each -> each.slot().amount()).reduce(Resources.NONE, Resources::plus);
  }
}
