package dev.ordinal.manager.preemption;

import dev.ordinal.manager.model.Entitlement;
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
 * One search for the slots of a claim, and for the occupants that must leave them.
 *
 * <p>Each task goes where the highest rank among these occupants is lowest, and then where they are
 * fewest. At the end, every occupant is spared that the slots do not need.
 */
final class RoomSearch {
  /** With so many options, further instances are examined only if they have a lower rank. */
  private static final int OPTIONS_MAX = 100;

  private static final long NO_RANK = Long.MIN_VALUE;

  private final RoomClaim claim;
  private final ClusterFacts facts;
  private final Reservations reservations;
  private final Mode mode;
  private final Predicate<Instance> accepts;
  private final VictimRule rule;

  /** The occupants that must leave, by unit. */
  private final Map<String, List<Occupant>> leaving = new LinkedHashMap<>();

  /** The number of new slots, by instance. */
  private final Map<String, Integer> placed = new TreeMap<>();

  /** While occupants are spared: the {@link #capacity} of each instance that is concerned. */
  private final Map<String, Integer> capacities = new TreeMap<>();

  private final PriorityQueue<Option> options =
      new PriorityQueue<>(
          Comparator.comparingLong(Option::rank)
              .thenComparingLong(Option::cost)
              .thenComparing(each -> each.host.id()));
  private int tasks;
  private boolean isSpecific;

  /** Which occupants may have to leave. */
  enum Mode {
    /** None. The claim only passes waiting reservations of a lower rank. */
    PASS,
    /** Those that the {@link VictimRule} allows. */
    PREEMPT,
    /** Those that end by themselves. */
    WAIT,
    /** The same, if they are younger than the owner's reservation. */
    MOVE
  }

  /** The slots, and who is still in them. */
  record Found(List<Slot> slots, List<Occupant> leaving) {}

  /**
   * A way to get one more slot.
   *
   * @param rank the highest of those that must leave
   * @param step how many tasks had slots when it was found
   */
  private record Option(
      Occupancy host, List<List<Occupant>> units, long rank, long cost, int step) {}

  /** No option on this instance has a lower rank. */
  private record Bound(Occupancy host, long rank) {}

  /**
   * @param reservations without those of the owner that the result replaces
   * @param accepts whether the scheduler would take an instance where the task fits
   */
  RoomSearch(
      RoomClaim claim,
      ClusterFacts facts,
      Reservations reservations,
      Mode mode,
      Predicate<Instance> accepts) {
    this.claim = claim;
    this.facts = facts;
    this.reservations = reservations;
    this.mode = mode;
    this.accepts = accepts;
    this.rule = new VictimRule(claim, facts, reservations);
  }

  /** Whether an equal claim of another owner could have another result. */
  boolean isSpecific() {
    return isSpecific;
  }

  /** Empty if too few tasks get a slot. */
  Optional<Found> among(List<Occupancy> hosts) {
    boolean takesAnyRank = waits() || rule.reclaims(1);
    PriorityQueue<Bound> unexamined =
        new PriorityQueue<>(
            Comparator.comparingLong(Bound::rank).thenComparing(each -> each.host.id()));
    hosts.stream()
        .filter(this::mayFit)
        .map(this::bound)
        .filter(each -> takesAnyRank || each.rank < rank(claim.entitlement()))
        .forEach(unexamined::add);
    while (tasks < claim.count() && !(unexamined.isEmpty() && options.isEmpty())) {
      if (!unexamined.isEmpty() && mayImprove(unexamined.element())) {
        examine(unexamined.remove().host);
      } else if (options.element().step < tasks) {
        examine(options.remove().host);
      } else {
        take(options.remove());
      }
    }
    return tasks < claim.least()
        ? Optional.empty()
        : Optional.of(result()).filter(found -> found.slots.size() == tasks);
  }

  private boolean waits() {
    return mode == Mode.WAIT || mode == Mode.MOVE;
  }

  private boolean mayFit(Occupancy host) {
    return claim.rules().queriesLookAtTasks()
        || claim.fits(waits() ? host.vacated() : host.empty());
  }

  private Bound bound(Occupancy host) {
    boolean mayBeFree =
        host.tasks().isEmpty() || !host.stopping().isEmpty() || claim.fits(host.instance());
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
    for (List<Occupant> unit : option.units) {
      leaving.put(unit(unit.getFirst()), unit);
      unit.forEach(each -> changed.add(each.slot().instance()));
    }
    if (tasks < claim.count()) {
      options.removeIf(each -> changed.contains(each.host.id()));
      changed.forEach(id -> facts.instance(id).ifPresent(this::examine));
    }
  }

  /** Adds the option of an instance, if it has one. */
  private void examine(Occupancy host) {
    int wanted = placed.getOrDefault(host.id(), 0) + 1;
    if (!isAllowed(host.id(), wanted)) {
      return;
    }
    Space space = space(host);
    List<List<Occupant>> units = clear(host, space, wanted);
    if (!holds(space, wanted)) {
      return;
    }
    for (Iterator<List<Occupant>> strongest = units.reversed().iterator(); strongest.hasNext(); ) {
      List<Occupant> here = on(host, strongest.next());
      here.forEach(space::enter);
      if (holds(space, wanted)) {
        strongest.remove();
      } else {
        here.forEach(space::leave);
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
            .filter(each -> each.owner().equals(claim.owner()))
            .count();
    return (claim.instances().isEmpty() || had + wanted <= claim.instances().count(instance))
        && (had == 0 || !claim.rules().distinctInstance());
  }

  /** Removes units from {@code space}, the weakest first, until the tasks fit or none is left. */
  private List<List<Occupant>> clear(Occupancy host, Space space, int wanted) {
    List<List<Occupant>> units = new ArrayList<>();
    List<Occupant> earlier = new ArrayList<>(allLeaving());
    Set<String> tried = new HashSet<>(leaving.keySet());
    List<Occupant> candidates =
        Stream.concat(host.tasks().stream(), reserved(host))
            .filter(each -> !each.isStopping())
            .sorted(Occupant.WEAKEST_FIRST)
            .toList();
    Predicate<Slot> helps = lacking(space, wanted);
    boolean isDone = holds(space, wanted);
    for (Occupant next : candidates) {
      if (isDone || !helps.test(next.slot()) || !tried.add(unit(next))) {
        continue;
      }
      isSpecific |= next.group().equals(claim.owner());
      List<Occupant> unit = members(next);
      if (mayLeave(unit, earlier)) {
        units.add(unit);
        earlier.addAll(unit);
        on(host, unit).forEach(space::leave);
        helps = lacking(space, wanted);
        isDone = holds(space, wanted);
      }
    }
    return units;
  }

  /**
   * The slots that have something which the tasks lack. Others must not use up what a service or
   * share can spare.
   */
  private Predicate<Slot> lacking(Space space, int wanted) {
    Free free = space.instance().free();
    Need need = claim.need();
    boolean cpu = free.cpu() < wanted * need.cpu();
    boolean memory = free.memory() < wanted * need.memory();
    return slot ->
        (cpu && slot.cpu() > 0)
            || (memory && slot.memory() > 0)
            || (need.gpus() > 0 && !slot.gpus().isEmpty())
            || !Collections.disjoint(need.ports(), slot.ports());
  }

  private boolean mayLeave(List<Occupant> unit, List<Occupant> earlier) {
    Occupant first = unit.getFirst();
    return switch (mode) {
      case PASS -> false;
      case PREEMPT -> rule.allows(unit, earlier, tasks + 1);
      case WAIT -> claim.awaits(first, facts.now());
      case MOVE ->
          claim.awaits(first, facts.now())
              && first.createdAt().millis()
                  > facts.reservations().of(claim.owner()).getLast().since().millis();
    };
  }

  /** The tasks of a gang are stopped together, but end one by one. */
  private String unit(Occupant occupant) {
    return waits() ? occupant.id() : occupant.unit();
  }

  private List<Occupant> members(Occupant one) {
    if (!one.isTask()) {
      return reservations.on(one.slot().instance()).stream()
          .filter(each -> each.id().equals(one.id()))
          .flatMap(each -> each.slots().stream().map(slot -> Occupant.of(each, slot)))
          .toList();
    }
    return one.kind() == Occupant.Kind.GANG && !waits()
        ? facts.gang(one.group()).stream().filter(each -> !each.isStopping()).toList()
        : List.of(one);
  }

  private static List<Occupant> on(Occupancy host, List<Occupant> unit) {
    return unit.stream().filter(each -> each.slot().instance().equals(host.id())).toList();
  }

  /** The reserved slots that the claim must respect. */
  private Stream<Occupant> reserved(Occupancy host) {
    return reservations.on(host.id()).stream()
        .filter(each -> !each.waits() || !claim.entitlement().outranks(each.entitlement()))
        .flatMap(each -> each.slotsOn(host.id()).stream().map(slot -> Occupant.of(each, slot)));
  }

  /** The room once the stopping tasks and the chosen occupants have left. */
  private Space space(Occupancy host) {
    Space space = new Space(host.instance());
    host.tasks().stream()
        .filter(task ->
            task.isStopping() ? claim.countsOn(task, facts.now()) : leaving.containsKey(unit(task)))
        .forEach(space::leave);
    reserved(host).filter(each -> !leaving.containsKey(each.id())).forEach(space::enter);
    return space;
  }

  /** The scheduler is asked about the instance as the last of these tasks would find it. */
  private boolean holds(Space space, int wanted) {
    Instance instance = space.instance();
    if (claim.slotsOn(instance, wanted).size() < wanted) {
      return false;
    }
    for (int task = 1; task < wanted; task++) {
      instance = instance.with(claim.need(), claim.rules().group());
    }
    boolean isAccepted = accepts.test(instance);
    isSpecific |= !isAccepted;
    return isAccepted;
  }

  private List<Occupant> allLeaving() {
    return leaving.values().stream().flatMap(List::stream).toList();
  }

  private Found result() {
    Stream.concat(
            placed.keySet().stream(), allLeaving().stream().map(each -> each.slot().instance()))
        .distinct()
        .forEach(id -> capacities.put(id, capacity(id)));
    leaving.values().stream()
        .sorted(Comparator.comparing(List::getFirst, Occupant.WEAKEST_FIRST.reversed()))
        .toList()
        .forEach(this::trySparing);
    List<Slot> slots = new ArrayList<>();
    capacities.values().removeIf(count -> count == 0);
    capacities.forEach((id, count) ->
        slots.addAll(claim.slotsOn(spaceOn(id).instance(), Math.min(count, tasks - slots.size()))));
    return new Found(slots, allLeaving());
  }

  /** A later victim may have made an earlier one needless, also by freeing room elsewhere. */
  private void trySparing(List<Occupant> unit) {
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

  /** How many of the tasks an instance takes once the chosen occupants have left. */
  private int capacity(String id) {
    Instance left = facts.instance(id).map(host -> space(host).instance()).orElse(null);
    int count = 0;
    while (left != null
        && count < tasks
        && isAllowed(id, count + 1)
        && claim.fits(left)
        && accepts.test(left)) {
      left = left.with(claim.need(), claim.rules().group());
      count++;
    }
    return count;
  }

  private Space spaceOn(String instance) {
    return space(facts.instance(instance).orElseThrow());
  }
}
