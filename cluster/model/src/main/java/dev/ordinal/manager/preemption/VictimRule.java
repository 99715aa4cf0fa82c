package dev.ordinal.manager.preemption;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.share.Resources;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Says which occupants a claim may preempt.
 *
 * <p>Within a share, only a higher rank preempts. Another share loses only what it borrows: to a
 * higher rank, or to a share that stays within its guarantee. So a victim can never take its room
 * back.
 */
final class VictimRule {
  private final RoomClaim claim;
  private final ClusterFacts facts;
  private final Map<String, Resources> running = new HashMap<>();
  private final Map<String, Resources> reserved = new HashMap<>();

  /**
   * @param reservations those that stay, unless they are victims
   */
  VictimRule(RoomClaim claim, ClusterFacts facts, Reservations reservations) {
    this.claim = claim;
    this.facts = facts;
    reservations.all().stream()
        .filter(each -> !each.waits())
        .forEach(
            each -> reserved.merge(each.entitlement().share(), each.amount(), Resources::plus));
  }

  /** Whether so many tasks keep the claim's share within its guarantee. */
  boolean reclaims(int tasks) {
    String share = claim.entitlement().share();
    Resources wanted = claim.amount(claim.together() ? claim.count() : tasks);
    return claim.means().reach() == Means.Reach.ALL
        && isGuaranteed(share, wanted, wanted.plus(reserved(share)));
  }

  /**
   * Whether a unit may give way.
   *
   * @param earlier the victims that were chosen before it
   * @param tasks how many tasks of the claim have room then
   */
  boolean allows(List<Occupant> unit, List<Occupant> earlier, int tasks) {
    Occupant first = unit.getFirst();
    return isInReach(first)
        && yields(unit, earlier, tasks)
        && unit.stream().allMatch(this::canStop)
        && keepsMinimum(first, earlier);
  }

  private boolean isInReach(Occupant victim) {
    return victim.kind() != Occupant.Kind.KEPT
        && !victim.group().equals(claim.owner())
        && switch (claim.means().reach()) {
          case NONE -> false;
          case JOBS -> victim.entitlement().scheduler().equals(Entitlement.OF_JOB.scheduler());
          case ALL -> true;
        };
  }

  private boolean canStop(Occupant victim) {
    return !victim.isTask()
        || (victim.stopMillis() <= claim.means().stopMillisMax() && !facts.isProtected(victim));
  }

  private boolean yields(List<Occupant> unit, List<Occupant> earlier, int tasks) {
    Occupant victim = unit.getFirst();
    String share = victim.entitlement().share();
    boolean isLower = claim.entitlement().outranks(victim.entitlement());
    if (share.equals(claim.entitlement().share())) {
      return isLower;
    }
    boolean isReclaimed = (isLower || victim.kind() != Occupant.Kind.DAEMON) && reclaims(tasks);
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
   * Whether the share's guarantee covers a task of this size, if the share uses {@code more} than
   * now. Only the resources count that the task uses and that have a guarantee.
   */
  private boolean isGuaranteed(String share, Resources size, Resources more) {
    Resources guarantee = facts.policy().quota(share).guarantee();
    List<Resources.Kind> kinds =
        Stream.of(Resources.Kind.values())
            .filter(kind -> size.get(kind) > 0 && guarantee.get(kind) > 0)
            .toList();
    return !kinds.isEmpty()
        && kinds.stream()
            .allMatch(kind -> running(share).get(kind) + more.get(kind) <= guarantee.get(kind));
  }

  private boolean keepsMinimum(Occupant victim, List<Occupant> earlier) {
    return !victim.isLasting()
        || Stream.concat(earlier.stream(), Stream.of(victim))
                .filter(each ->
                    each.isTask() && each.group().equals(victim.group()) && facts.isHealthy(each))
                .count()
            <= facts.spareTasks(victim.group());
  }

  private Resources reserved(String share) {
    return reserved.getOrDefault(share, Resources.NONE);
  }

  /** Leaves out stopping tasks, so that two claims do not take back the same loan. */
  private Resources running(String share) {
    return running.computeIfAbsent(
        share,
        _ ->
            facts
                .usage(share)
                .minus(
                    sum(
                        facts.instances().stream()
                            .flatMap(each -> each.stopping().stream())
                            .filter(task -> task.entitlement().share().equals(share)))));
  }

  static Resources sum(Stream<Occupant> occupants) {
    return occupants.map(each -> each.slot().amount()).reduce(Resources.NONE, Resources::plus);
  }
}
