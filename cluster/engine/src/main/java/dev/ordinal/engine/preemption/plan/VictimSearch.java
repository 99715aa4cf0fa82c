package dev.ordinal.engine.preemption.plan;

import com.google.common.collect.Iterables;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.waiting.Objection;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Searches for the slots of pending tasks, and for the victims that must leave them.
 *
 * <p>Each step adds slots on the instance where a slot has the least {@link Cost}. At the end, the
 * search spares every victim that the slots do not need. A small gang tries several first steps.
 */
final class VictimSearch {

  /** With this many options, further instances are examined only if they have a lower rank. */
  private static final int OPTIONS_MAX = 100;

  /** At a ceiling, all options want the same victims, so each step examines them all again. */
  private static final int OPTIONS_AT_CEILING_MAX = 8;

  private static final int FIRST_STEPS_MAX = 4;

  /** The first step of a larger gang matters too little to try others. */
  private static final int SMALL_GANG_MAX = 8;

  /** A search ends when this many instances have failed only because of its earlier victims. */
  private static final int DEAD_ENDS_MAX = 300;

  /** A gang compares this many values of its attribute that have capacity. */
  private static final int DOMAINS_MAX = 8;

  /** At a ceiling, this many more tasks of the share are candidates than would do. */
  private static final int ALTERNATIVES_MAX = 8;

  private final SearchSpace space;
  private final PendingTasks pending;
  private final Headroom headroom;
  private final VictimRule rule;

  /** These tasks could make room below the ceiling. */
  private final List<Victim> atCeiling;

  /** The ceiling admits this many tasks if all of those leave. */
  private final int tasksMax;

  /**
   * An option is one way to get more slots on an instance.
   *
   * @param step how many tasks had slots when it was found
   * @param cost of each new slot
   */
  private record Option(InstanceAllocations host, int step, Selection result, Cost cost) {
    static final Comparator<Option> BEST_FIRST =
        Comparator.comparing(Option::cost)
            .thenComparing(each -> each.host.id())
            .thenComparingInt(each -> -each.result.tasks());
  }

  /** The first slot on this instance costs at least this much. */
  private record Bound(InstanceAllocations host, Cost cost) {}

  VictimSearch(SearchSpace space, Headroom headroom) {
    this.space = space;
    this.pending = space.pending();
    this.headroom = headroom;
    this.rule = new VictimRule(space);
    this.atCeiling = headroom.tasks() < pending.count() ? victimsAtCeiling() : List.of();
    this.tasksMax = Math.min(pending.count(), headroom.without(members(atCeiling)).tasks());
  }

  private List<Victim> victimsAtCeiling() {
    Stream<Allocation> lower =
        space.snapshot().instances().stream()
            .flatMap(each -> each.tasks().stream())
            .filter(task ->
                headroom.counts(task)
                    && !task.isStopping()
                    && pending.entitlement().outranks(task.entitlement()));
    return enough(
        Iterables.filter(
            space.victims(lower),
            each -> headroom.isRelievedBy(each) && rule.mayJoin(each, Selection.EMPTY)),
        headroom,
        pending.count());
  }

  /**
   * Returns the first victims that make room for this many tasks below the ceiling, and some more.
   */
  private static List<Victim> enough(Iterable<Victim> victims, Headroom before, int tasks) {
    List<Victim> first = new ArrayList<>();
    Headroom left = before;
    int alternatives = 0;
    for (Victim next : victims) {
      if (left.tasks() >= tasks && ++alternatives > ALTERNATIVES_MAX) {
        break;
      }
      left = left.without(next.members().stream());
      first.add(next);
    }
    return first;
  }

  private Stream<Allocation> nextAtCeiling(Selection chosen) {
    return atCeiling.isEmpty()
        ? Stream.empty()
        : members(
            enough(
                Iterables.filter(atCeiling, each -> !chosen.has(each)),
                headroom.without(chosen),
                chosen.tasks()));
  }

  private static Stream<Allocation> members(List<Victim> victims) {
    return victims.stream().flatMap(each -> each.members().stream());
  }

  /** Returns the rules that have kept allocations from leaving. */
  List<Objection> objections() {
    return rule.objections();
  }

  /** Searches these instances. The result is empty if too few tasks get a slot. */
  Optional<Selection> among(List<InstanceAllocations> hosts) {
    if (tasksMax < pending.least()) {
      return Optional.empty();
    }
    List<Bound> bounds =
        hosts.stream()
            .filter(space::mayFit)
            .flatMap(host -> bound(host).stream())
            .sorted(Comparator.comparing(Bound::cost))
            .toList();
    return pending.domains(bounds, each -> each.host.instance()).stream()
        .flatMap(domain -> within(domain).stream())
        .limit(DOMAINS_MAX)
        .min(Comparator.comparing(Selection::cost));
  }

  /** Returns an instance without all that could leave it. */
  Instance cleared(InstanceAllocations host) {
    Selection all = Selection.EMPTY.placing(host.id(), 1);
    for (Victim each : space.victims(space.occupants(host))) {
      if (rule.mayLeave(each) && rule.allows(each, all.with(each), GuaranteeRule.Stage.PARTIAL)) {
        all = all.with(each);
      }
    }
    return space.free(host, all).instance();
  }

  private Optional<Bound> bound(InstanceAllocations host) {
    if (host.tasks().isEmpty() || !host.stopping().isEmpty() || pending.fits(host.instance())) {
      return Optional.of(new Bound(host, Cost.NONE));
    }
    Entitlement needed = host.rankToFree(pending.amount(1));
    return rule.reaches(needed)
        ? host.tasks().stream()
            .filter(task -> Entitlement.BY_RANK.compare(task.entitlement(), needed) == 0)
            .map(space::cost)
            .min(Comparator.naturalOrder())
            .map(cost -> new Bound(host, cost))
        : Optional.empty();
  }

  private Optional<Selection> within(List<Bound> domain) {
    Frontier first = new Frontier(domain, List.of());
    first.widen(Selection.EMPTY);
    int tries =
        pending.least() > 1
                && pending.least() <= SMALL_GANG_MAX
                && space.mode() == SearchSpace.Mode.PREEMPT
            ? FIRST_STEPS_MAX
            : 1;
    List<Selection> found = new ArrayList<>();
    for (Option step : first.options.stream().sorted(Option.BEST_FIRST).limit(tries).toList()) {
      Selection chosen = new Frontier(first.unexamined, first.options).complete(step);
      if (chosen.tasks() >= pending.least()) {
        found.add(sparing(chosen));
      } else if (!rule.hasMetLimit() && headroom.isAmple()) {
        break;
      }
    }
    return found.stream().min(Comparator.comparing(Selection::cost));
  }

  /** Holds the options of the instances that have been examined, and the bounds of the others. */
  private final class Frontier {
    private final Deque<Bound> unexamined;
    private final PriorityQueue<Option> options = new PriorityQueue<>(Option.BEST_FIRST);

    private int deadEnds;

    Frontier(Collection<Bound> unexamined, Collection<Option> known) {
      this.unexamined = new ArrayDeque<>(unexamined);
      options.addAll(known);
    }

    Selection complete(Option first) {
      Selection chosen = take(first, Selection.EMPTY);
      while (chosen.tasks() < tasksMax) {
        widen(chosen);
        Option best = options.peek();
        if (best == null) {
          break;
        } else if (best.step < chosen.tasks()) {
          examine(best.host, chosen);
        } else {
          chosen = take(best, chosen);
        }
      }
      return chosen;
    }

    void widen(Selection chosen) {
      while (!unexamined.isEmpty()
          && deadEnds < DEAD_ENDS_MAX
          && mayImprove(unexamined.element())) {
        add(unexamined.remove().host, chosen);
      }
    }

    private boolean mayImprove(Bound next) {
      Option best = options.peek();
      return best == null
          || (next.cost.highestRank() < best.cost.highestRank() && atCeiling.isEmpty())
          || (options.size() < (atCeiling.isEmpty() ? OPTIONS_MAX : OPTIONS_AT_CEILING_MAX)
              && (pending.least() > 1 || next.cost.isBelow(best.cost)));
    }

    /** A victim with several instances makes the options of all of them cheaper. */
    private Selection take(Option option, Selection before) {
      Selection chosen = option.result;
      if (chosen.tasks() < tasksMax) {
        Set<String> changed =
            chosen.victims().values().stream()
                .filter(each -> !before.has(each))
                .flatMap(Victim::instances)
                .collect(Collectors.toSet());
        options.stream()
            .map(Option::host)
            .filter(host -> host.equals(option.host) || changed.contains(host.id()))
            .distinct()
            .toList()
            .forEach(host -> examine(host, chosen));
      }
      return chosen;
    }

    private void examine(InstanceAllocations host, Selection chosen) {
      options.removeIf(each -> each.host.equals(host));
      add(host, chosen);
    }

    /** Finds the options for one more slot, and for as many as the instance could hold. */
    private void add(InstanceAllocations host, Selection chosen) {
      int had = chosen.slotsOn(host.id());
      int allowed = Math.min(space.slotsMax(host.id()), had + tasksMax - chosen.tasks());
      Optional<Option> one = had < allowed ? option(host, chosen, 1) : Optional.empty();
      one.ifPresent(options::add);
      if (one.isEmpty()
          && had == 0
          && allowed > 0
          && chosen.tasks() > 0
          && rule.hasMetLimit()
          && option(host, Selection.EMPTY, 1).isPresent()) {
        deadEnds++;
      }
      int most = pending.slotsOn(host.empty(), allowed).size() - had;
      if (most > 1 && one.isPresent()) {
        option(host, chosen, most).ifPresent(options::add);
      }
    }
  }

  /** The victims that have left only for this instance are chosen anew. */
  private Optional<Option> option(InstanceAllocations host, Selection chosen, int more) {
    Selection start = chosen.placing(host.id(), more);
    for (Allocation task : host.tasks()) {
      Victim victim = start.victims().get(task.unit());
      if (victim != null && victim.instances().allMatch(host.id()::equals)) {
        start = start.without(victim);
      }
    }
    return new InstanceSearch(space, rule, headroom, host, start)
        .run(nextAtCeiling(start))
        .map(found ->
            new Option(
                host, chosen.tasks(), found, found.cost().minus(chosen.cost()).dividedBy(more)));
  }

  /** A later victim may have freed enough, also on another instance. */
  private Selection sparing(Selection all) {
    Selection chosen = all;
    Map<String, Integer> room = new TreeMap<>();
    Instance member = space.left(all.slots().firstKey(), all);
    all.instances()
        .flatMap(id -> space.snapshot().instance(id).stream())
        .filter(host -> pending.domainOf(host.instance()).equals(pending.domainOf(member)))
        .forEach(host -> room.put(host.id(), capacity(host.id(), all)));
    for (Victim victim :
        all.victims().values().stream().sorted(Victim.CHEAPEST_FIRST.reversed()).toList()) {
      Selection fewer = chosen.without(victim);
      Map<String, Integer> less = new TreeMap<>(room);
      victim
          .instances()
          .distinct()
          .forEach(id -> less.computeIfPresent(id, (_, _) -> capacity(id, fewer)));
      Selection moved = fitted(fewer, less);
      if (moved.tasks() == all.tasks()
          && headroom.exceededBy(moved).isEmpty()
          && rule.allows(moved)) {
        chosen = moved;
        room.putAll(less);
      }
    }
    return chosen;
  }

  private int capacity(String instance, Selection chosen) {
    return space.capacity(space.left(instance, chosen), chosen.tasks());
  }

  /**
   * Moves the slots that exceed the free capacity of their instance, as far as others have
   * capacity.
   */
  private static Selection fitted(Selection chosen, Map<String, Integer> room) {
    Selection result = chosen;
    for (Map.Entry<String, Integer> each : room.entrySet()) {
      result =
          result.placing(
              each.getKey(), Math.min(0, each.getValue() - result.slotsOn(each.getKey())));
    }
    for (Map.Entry<String, Integer> each : room.entrySet()) {
      int spare = each.getValue() - result.slotsOn(each.getKey());
      result = result.placing(each.getKey(), Math.min(spare, chosen.tasks() - result.tasks()));
    }
    return result;
  }
}
