package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.reservation.FreeResources;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the victims for the slots of one instance.
 *
 * <p>A trial takes victims in some order until the tasks fit, and then spares all that it can. The
 * first trial takes the cheapest first, and the second clears one GPU after the other. Each further
 * trial begins with another victim, or does without one. The cheapest result wins.
 */
final class InstanceSearch {

  /** This many trials begin with another victim, and as many do without one. */
  private static final int TRIALS_MAX = 8;

  private final SearchSpace space;
  private final VictimRule rule;
  private final Headroom headroom;
  private final InstanceAllocations host;
  private final Selection start;
  private final int wanted;
  private @Nullable Selection best;

  /**
   * @param start has the slots, and the victims that leave in any case
   */
  InstanceSearch(
      SearchSpace space,
      VictimRule rule,
      Headroom headroom,
      InstanceAllocations host,
      Selection start) {
    this.space = space;
    this.rule = rule;
    this.headroom = headroom;
    this.host = host;
    this.start = start;
    this.wanted = start.slotsOn(host.id());
  }

  /**
   * Returns the selection with the victims that it needs.
   *
   * @param atCeiling tasks on any instance that could make room below the share's ceiling
   */
  Optional<Selection> run(Stream<Allocation> atCeiling) {
    FreeResources free = space.free(host, start);
    if (suffices(free, start)) {
      return Optional.of(start).filter(rule::allows);
    }
    List<Victim> cheapestFirst =
        space.victims(Stream.concat(space.occupants(host), atCeiling)).stream()
            .filter(each -> !start.has(each))
            .filter(helpers(free, start))
            .filter(each -> rule.mayJoin(each, start))
            .toList();
    if (couldSuffice(cheapestFirst)) {
      tryOrders(cheapestFirst, byDevice(cheapestFirst, free.instance().free()));
    }
    return Optional.ofNullable(best);
  }

  private boolean couldSuffice(List<Victim> all) {
    FreeResources free = space.free(host, start);
    all.forEach(each -> release(each, free));
    Free left = free.instance().free();
    return Stream.of(Resources.Kind.values())
        .noneMatch(kind -> space.pending().lacks(kind, left, wanted));
  }

  private void tryOrders(List<Victim> cheapestFirst, List<Victim> byDevice) {
    tryOrder(cheapestFirst);
    if (!byDevice.equals(cheapestFirst)) {
      tryOrder(byDevice);
    }
    if (space.mode().waits() || (best != null && !mayImprove(cheapestFirst.getFirst()))) {
      return;
    }
    Selection first = Objects.requireNonNullElse(best, start);
    cheapestFirst.stream()
        .filter(each -> !first.has(each) && mayImprove(each))
        .sorted(Comparator.comparingDouble(each -> -each.amount().partOf(host.capacity())))
        .limit(TRIALS_MAX)
        .forEach(each -> tryOrder(beginningWith(each, byDevice)));
    Selection second = best;
    cheapestFirst.stream()
        .filter(each -> second == null || second.has(each))
        .limit(TRIALS_MAX)
        .map(spared -> byDevice.stream().filter(each -> !each.id().equals(spared.id())).toList())
        .filter(this::couldSuffice)
        .forEach(this::tryOrder);
  }

  private boolean mayImprove(Victim victim) {
    return isBetter(start.with(victim));
  }

  /** Puts the users of GPUs first, those of the cheapest device that can be cleared foremost. */
  private List<Victim> byDevice(List<Victim> victims, Free free) {
    List<List<Victim>> devices = new ArrayList<>();
    int milli = space.pending().need().gpu().milli();
    for (Gpu device : space.pending().need().gpus() == 0 ? List.<Gpu>of() : free.devices()) {
      List<Victim> users = victims.stream().filter(each -> milliOf(each, device) > 0).toList();
      if (device.freeMilli() + users.stream().mapToInt(each -> milliOf(each, device)).sum()
          >= milli) {
        devices.add(users);
      }
    }
    devices.sort(
        Comparator.comparing(
            users -> users.stream().map(Victim::cost).reduce(Cost.NONE, Cost::plus)));
    return joined(devices.stream().flatMap(List::stream), victims);
  }

  private int milliOf(Victim victim, Gpu device) {
    return victim
        .on(host.id())
        .map(Allocation::slot)
        .filter(slot -> slot.gpus().contains(device.id()))
        .mapToInt(Slot::gpuMilli)
        .sum();
  }

  /** The other users of its GPUs follow the first victim. */
  private List<Victim> beginningWith(Victim first, List<Victim> others) {
    Stream<Victim> neighbours =
        host.instance().free().devices().stream()
            .filter(device -> milliOf(first, device) > 0)
            .flatMap(device -> others.stream().filter(each -> milliOf(each, device) > 0));
    return joined(Stream.concat(Stream.of(first), neighbours), others);
  }

  private static List<Victim> joined(Stream<Victim> first, List<Victim> rest) {
    Set<String> seen = new HashSet<>();
    return Stream.concat(first, rest.stream()).filter(each -> seen.add(each.id())).toList();
  }

  private void tryOrder(List<Victim> order) {
    Optional<Selection> found = trial(order, GuaranteeRule.Stage.OPTIMISTIC).filter(this::isBetter);
    if (found.isPresent() && !rule.allows(found.get())) {
      found = trial(order, GuaranteeRule.Stage.PARTIAL).filter(this::isBetter).filter(rule::allows);
    }
    found.ifPresent(better -> best = better);
  }

  private boolean isBetter(Selection other) {
    return best == null || other.cost().isBelow(best.cost());
  }

  private Optional<Selection> trial(List<Victim> order, GuaranteeRule.Stage stage) {
    FreeResources free = space.free(host, start);
    Selection chosen = start;
    Predicate<Victim> helps = helpers(free, chosen);
    for (Victim next : order) {
      if (helps.test(next) && rule.allows(next, chosen.with(next), stage)) {
        chosen = chosen.with(next);
        release(next, free);
        if (suffices(free, chosen)) {
          return Optional.of(sparing(order, chosen, free));
        }
        helps = helpers(free, chosen);
      }
    }
    return Optional.empty();
  }

  private Selection sparing(List<Victim> tried, Selection all, FreeResources free) {
    Selection chosen = all;
    for (Victim victim :
        tried.stream().filter(all::has).sorted(Victim.CHEAPEST_FIRST.reversed()).toList()) {
      victim.on(host.id()).forEach(each -> each.takeFrom(free));
      if (suffices(free, chosen.without(victim))) {
        chosen = chosen.without(victim);
      } else {
        release(victim, free);
      }
    }
    return chosen;
  }

  private void release(Victim victim, FreeResources free) {
    victim.on(host.id()).forEach(each -> each.releaseTo(free));
  }

  private boolean suffices(FreeResources free, Selection chosen) {
    return space.capacity(free.instance(), wanted) == wanted
        && headroom.exceededBy(chosen).isEmpty();
  }

  /**
   * Selects the victims that have something which the tasks still lack. Any other would be useless,
   * and would use up what its service or share can spare.
   */
  private Predicate<Victim> helpers(FreeResources free, Selection chosen) {
    PendingTasks pending = space.pending();
    Free left = free.instance().free();
    List<Resources.Kind> lacking =
        Stream.of(Resources.Kind.values())
            .filter(kind -> pending.lacks(kind, left, wanted))
            .toList();
    List<Resources.Kind> exceeded = headroom.exceededBy(chosen);
    return victim ->
        (headroom.counts(victim.first()) && hasAny(victim.amount(), exceeded))
            || victim
                .on(host.id())
                .map(Allocation::slot)
                .anyMatch(slot ->
                    hasAny(slot.amount(), lacking)
                        || !Collections.disjoint(pending.need().ports(), slot.ports()));
  }

  private static boolean hasAny(Resources amount, List<Resources.Kind> kinds) {
    return kinds.stream().anyMatch(kind -> amount.get(kind) > 0);
  }
}
