package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.reservation.FreeResources;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Searches once for the slots of pending tasks, and for the allocations that must leave them.
 *
 * <p>Each task goes where the highest rank among these allocations is lowest, and then where they
 * are fewest. At the end, the search spares every allocation that the slots do not need.
 */
final class VictimSearch {
  /** With so many options, further instances are examined only if they have a lower rank. */
  private static final int OPTIONS_MAX = 100;

  private static final long NO_RANK = Long.MIN_VALUE;

  private final PendingTasks pending;
  private final ClusterSnapshot snapshot;
  private final Reservations reservations;
  private final Mode mode;
  private final Predicate<Instance> accepts;
  private final VictimRule rule;

  /** Holds the allocations that must leave, by unit. */
  private final Map<String, List<Allocation>> leaving = new LinkedHashMap<>();

  /** Counts the new slots on each instance. */
  private final Map<String, Integer> placed = new TreeMap<>();

  /** Holds the {@link #capacity} of each affected instance while allocations are spared. */
  private final Map<String, Integer> capacities = new TreeMap<>();

  private final PriorityQueue<Option> options =
      new PriorityQueue<>(
          Comparator.comparingLong(Option::rank)
              .thenComparingLong(Option::cost)
              .thenComparing(each -> each.host.id()));
  private int tasks;
  private boolean isSpecific;

  /** Says which allocations may have to leave. */
  enum Mode {
    /** Nothing leaves. The tasks only overtake waiting reservations of a lower rank. */
    PASS,
    /** The {@link VictimRule} decides what leaves. */
    PREEMPT,
    /** Tasks leave when they end by themselves. */
    WAIT,
    /**
     * Tasks leave when they end by themselves, but only those count that are younger than the
     * owner's reservation.
     */
    MOVE
  }

  /** Lists the slots, and the allocations that still use them. */
  record Result(List<Slot> slots, List<Allocation> leaving) {}

  /**
   * An option is one way to get one more slot.
   *
   * @param rank the highest of those that must leave
   * @param step how many tasks had slots when it was found
   */
  private record Option(
      InstanceAllocations host, List<List<Allocation>> units, long rank, long cost, int step) {}

  /** No option on this instance has a lower rank. */
  private record Bound(InstanceAllocations host, long rank) {}

  /**
   * @param reservations without those of the owner that the result replaces
   * @param accepts whether the scheduler would take an instance where the task fits
   */
  VictimSearch(
      PendingTasks pending,
      ClusterSnapshot snapshot,
      Reservations reservations,
      Mode mode,
      Predicate<Instance> accepts) {
    this.pending = pending;
    this.snapshot = snapshot;
    this.reservations = reservations;
    this.mode = mode;
    this.accepts = accepts;
    this.rule = new VictimRule(pending, snapshot, reservations);
  }

  /** Returns whether an equal request of another owner could have another result. */
  boolean isSpecific() {
    return isSpecific;
  }

  /** Searches these instances. The result is empty if too few tasks get a slot. */
  Optional<Result> among(List<InstanceAllocations> hosts) {
    boolean takesAnyRank = waits() || rule.reclaims(1);
    PriorityQueue<Bound> unexamined =
        new PriorityQueue<>(
            Comparator.comparingLong(Bound::rank).thenComparing(each -> each.host.id()));
    hosts.stream()
        .filter(this::mayFit)
        .map(this::bound)
        .filter(each -> takesAnyRank || each.rank < rank(pending.entitlement()))
        .forEach(unexamined::add);
    while (tasks < pending.count() && !(unexamined.isEmpty() && options.isEmpty())) {
      if (!unexamined.isEmpty() && mayImprove(unexamined.element())) {
        examine(unexamined.remove().host);
      } else if (options.element().step < tasks) {
        examine(options.remove().host);
      } else {
        take(options.remove());
      }
    }
    return tasks < pending.least()
        ? Optional.empty()
        : Optional.of(result()).filter(found -> found.slots.size() == tasks);
  }

  private boolean waits() {
    return mode == Mode.WAIT || mode == Mode.MOVE;
  }

  private boolean mayFit(InstanceAllocations host) {
    return pending.rules().queriesLookAtTasks()
        || pending.fits(waits() ? host.vacated() : host.empty());
  }

  private Bound bound(InstanceAllocations host) {
    boolean mayBeFree =
        host.tasks().isEmpty() || !host.stopping().isEmpty() || pending.fits(host.instance());
    return new Bound(host, mayBeFree ? NO_RANK : rank(host.tasks().getFirst().entitlement()));
  }

  private static long rank(Entitlement who) {
    return ((long) who.precedence() << Integer.SIZE) + who.priority();
  }

  private boolean mayImprove(Bound next) {
    Option best = options.peek();
    return best == null
        || next.rank < best.rank
        || (next.rank == best.rank && best.cost > 1 && options.size() < OPTIONS_MAX);
  }

  private void take(Option option) {
    tasks++;
    placed.merge(option.host.id(), 1, Integer::sum);
    Set<String> changed = new TreeSet<>();
    changed.add(option.host.id());
    for (List<Allocation> unit : option.units) {
      leaving.put(unit(unit.getFirst()), unit);
      unit.forEach(each -> changed.add(each.slot().instance()));
    }
    if (tasks < pending.count()) {
      options.removeIf(each -> changed.contains(each.host.id()));
      changed.forEach(id -> snapshot.instance(id).ifPresent(this::examine));
    }
  }

  /** Adds the option of an instance, if it has one. */
  private void examine(InstanceAllocations host) {
    int wanted = placed.getOrDefault(host.id(), 0) + 1;
    if (!isAllowed(host.id(), wanted)) {
      return;
    }
    FreeResources free = free(host);
    List<List<Allocation>> units = clear(host, free, wanted);
    if (!holds(free, wanted)) {
      return;
    }
    for (Iterator<List<Allocation>> strongest = units.reversed().iterator();
        strongest.hasNext(); ) {
      List<Allocation> here = on(host, strongest.next());
      here.forEach(each -> each.takeFrom(free));
      if (holds(free, wanted)) {
        strongest.remove();
      } else {
        here.forEach(each -> each.releaseTo(free));
      }
    }
    long rank = units.isEmpty() ? NO_RANK : rank(units.getLast().getFirst().entitlement());
    long cost =
        units.stream().flatMap(List::stream).filter(each -> waits() || each.isTask()).count();
    options.add(new Option(host, units, rank, cost, tasks));
  }

  private boolean isAllowed(String instance, int wanted) {
    long had =
        reservations.on(instance).stream()
            .filter(each -> each.owner().equals(pending.owner()))
            .count();
    return (pending.instances().isEmpty() || had + wanted <= pending.instances().count(instance))
        && (had == 0 || !pending.rules().distinctInstance());
  }

  /**
   * Releases units to {@code free}, the lowest rank first, until the tasks fit or no unit is left.
   */
  private List<List<Allocation>> clear(InstanceAllocations host, FreeResources free, int wanted) {
    List<List<Allocation>> units = new ArrayList<>();
    List<Allocation> earlier = new ArrayList<>(allLeaving());
    Set<String> tried = new HashSet<>(leaving.keySet());
    List<Allocation> candidates =
        Stream.concat(host.tasks().stream(), reserved(host))
            .filter(each -> !each.isStopping())
            .sorted(Allocation.VICTIM_ORDER)
            .toList();
    Predicate<Slot> helps = lacking(free, wanted);
    boolean isDone = holds(free, wanted);
    for (Allocation next : candidates) {
      if (isDone || !helps.test(next.slot()) || !tried.add(unit(next))) {
        continue;
      }
      isSpecific |= next.group().equals(pending.owner());
      List<Allocation> unit = members(next);
      if (mayLeave(unit, earlier)) {
        units.add(unit);
        earlier.addAll(unit);
        on(host, unit).forEach(each -> each.releaseTo(free));
        helps = lacking(free, wanted);
        isDone = holds(free, wanted);
      }
    }
    return units;
  }

  /**
   * Selects the slots that have a resource which the tasks lack. Any other victim would be useless,
   * and would use up what its service or share can spare.
   */
  private Predicate<Slot> lacking(FreeResources free, int wanted) {
    Free left = free.instance().free();
    Need need = pending.need();
    boolean cpu = left.cpu() < wanted * need.cpu();
    boolean memory = left.memory() < wanted * need.memory();
    return slot ->
        (cpu && slot.cpu() > 0)
            || (memory && slot.memory() > 0)
            || (need.gpus() > 0 && !slot.gpus().isEmpty())
            || !Collections.disjoint(need.ports(), slot.ports());
  }

  private boolean mayLeave(List<Allocation> unit, List<Allocation> earlier) {
    Allocation first = unit.getFirst();
    return switch (mode) {
      case PASS -> false;
      case PREEMPT -> rule.allows(unit, earlier, tasks + 1);
      case WAIT -> pending.mayWaitFor(first, snapshot.now());
      case MOVE ->
          pending.mayWaitFor(first, snapshot.now())
              && first.createdAt().millis()
                  > snapshot.reservations().of(pending.owner()).getLast().since().millis();
    };
  }

  /** The tasks of a gang are stopped together, but end one by one. */
  private String unit(Allocation allocation) {
    return waits() ? allocation.id() : allocation.unit();
  }

  private List<Allocation> members(Allocation one) {
    if (!one.isTask()) {
      return reservations.on(one.slot().instance()).stream()
          .filter(each -> each.id().equals(one.id()))
          .flatMap(each -> each.slots().stream().map(slot -> Allocation.of(each, slot)))
          .toList();
    }
    return one.kind() == Allocation.Kind.GANG && !waits()
        ? snapshot.gang(one.group()).stream().filter(each -> !each.isStopping()).toList()
        : List.of(one);
  }

  private static List<Allocation> on(InstanceAllocations host, List<Allocation> unit) {
    return unit.stream().filter(each -> each.slot().instance().equals(host.id())).toList();
  }

  /** Returns the reserved slots that the pending tasks must respect. */
  private Stream<Allocation> reserved(InstanceAllocations host) {
    return reservations.on(host.id()).stream()
        .filter(each -> !each.waits() || !pending.entitlement().outranks(each.entitlement()))
        .flatMap(each -> each.slotsOn(host.id()).stream().map(slot -> Allocation.of(each, slot)));
  }

  /** Returns what is free once the stopping tasks and the chosen allocations have left. */
  private FreeResources free(InstanceAllocations host) {
    FreeResources free = new FreeResources(host.instance());
    host.tasks().stream()
        .filter(task ->
            task.isStopping()
                ? pending.reliesOn(task, snapshot.now())
                : leaving.containsKey(unit(task)))
        .forEach(each -> each.releaseTo(free));
    reserved(host)
        .filter(each -> !leaving.containsKey(each.id()))
        .forEach(each -> each.takeFrom(free));
    return free;
  }

  /**
   * Returns whether so many tasks fit. The scheduler must also accept the instance as the last of
   * them would find it.
   */
  private boolean holds(FreeResources free, int wanted) {
    Instance instance = free.instance();
    if (pending.slotsOn(instance, wanted).size() < wanted) {
      return false;
    }
    for (int task = 1; task < wanted; task++) {
      instance = instance.with(pending.need(), pending.rules().group());
    }
    boolean isAccepted = accepts.test(instance);
    isSpecific |= !isAccepted;
    return isAccepted;
  }

  private List<Allocation> allLeaving() {
    return leaving.values().stream().flatMap(List::stream).toList();
  }

  private Result result() {
    Stream.concat(
            placed.keySet().stream(), allLeaving().stream().map(each -> each.slot().instance()))
        .distinct()
        .forEach(id -> capacities.put(id, capacity(id)));
    leaving.values().stream()
        .sorted(Comparator.comparing(List::getFirst, Allocation.VICTIM_ORDER.reversed()))
        .toList()
        .forEach(this::trySparing);
    List<Slot> slots = new ArrayList<>();
    capacities.values().removeIf(count -> count == 0);
    capacities.forEach((id, count) ->
        slots.addAll(
            pending.slotsOn(freeOn(id).instance(), Math.min(count, tasks - slots.size()))));
    return new Result(slots, allLeaving());
  }

  /**
   * Spares a unit if the tasks fit without it. A later victim may have freed enough, also on
   * another instance.
   */
  private void trySparing(List<Allocation> unit) {
    leaving.remove(unit(unit.getFirst()));
    Map<String, Integer> without = new TreeMap<>(capacities);
    unit.stream()
        .map(each -> each.slot().instance())
        .distinct()
        .forEach(id -> without.put(id, capacity(id)));
    if (without.values().stream().mapToInt(Integer::intValue).sum() < tasks) {
      leaving.put(unit(unit.getFirst()), unit);
    } else {
      capacities.putAll(without);
    }
  }

  /** Returns how many of the tasks fit on an instance once the chosen allocations have left. */
  private int capacity(String id) {
    Instance left = snapshot.instance(id).map(host -> free(host).instance()).orElse(null);
    int count = 0;
    while (left != null
        && count < tasks
        && isAllowed(id, count + 1)
        && pending.fits(left)
        && accepts.test(left)) {
      left = left.with(pending.need(), pending.rules().group());
      count++;
    }
    return count;
  }

  private FreeResources freeOn(String instance) {
    return free(snapshot.instance(instance).orElseThrow());
  }
}
