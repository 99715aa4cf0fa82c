package dev.ordinal.engine.queue.plan;

import com.google.common.base.Suppliers;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Gang;
import dev.ordinal.scheduler.chain.GangPlanner;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Places the tasks of one pass with the {@link Planner}. Work takes its reserved slots first, then
 * the free capacity that its rivals leave, and last the capacity that reservations lend.
 */
final class QueuePlacement implements Rivals.Launches {
  private final ClusterView view;
  private final RandomGenerator chance;
  private final Rivals rivals;
  private final LentRoom lent;
  private final Map<Need, Integer> sizes;

  /** Holds the instances that may help a blocked lane, by ID, with the tasks of this pass. */
  private final Map<String, Instance> changedInstances;

  /** Holds the tasks of this pass, by instance. */
  private final ListMultimap<String, Backlog.Entry> placed = LinkedListMultimap.create();

  private final Map<String, Resources> byShare = new HashMap<>();

  /** Holds the result of {@link ClusterView#readyFor}, by owner. */
  private final Map<String, List<String>> ready = new HashMap<>();

  /** Holds the searches that have failed since the last start. */
  private Map<Gang, NoRoom> failed = new HashMap<>();

  private Planner planner;
  private boolean plannerKnowsSizes;
  private boolean followsPolicy;

  private sealed interface Result {}

  /** One start has these reserved slots and these further instances. */
  private record Found(List<String> reserved, List<String> others) implements Result {}

  /** Only {@code placeable} tasks fit. */
  private record NoRoom(int placeable, Supplier<WaitReason.NoPlace> reason) implements Result {}

  QueuePlacement(
      ClusterView view,
      Map<String, Instance> changedInstances,
      Map<Need, Integer> sizes,
      RandomGenerator chance) {
    this.view = view;
    this.changedInstances = changedInstances;
    this.sizes = sizes;
    this.chance = chance;
    this.rivals = new Rivals(view);
    this.lent = new LentRoom(view);
    this.planner = new Planner(view.instances(), chance);
  }

  /** Creates the placement for work that comes in a policy's order. */
  static QueuePlacement ofPolicy(ClusterView view, RandomGenerator chance) {
    QueuePlacement placement = new QueuePlacement(view, new HashMap<>(), new HashMap<>(), chance);
    placement.followsPolicy = true;
    return placement;
  }

  /** Returns the instances, with the tasks of this pass. */
  Fleet fleet() {
    return planner.fleet();
  }

  Collection<Instance> changedInstances() {
    return changedInstances.values();
  }

  Collection<Instance> lent() {
    return lent.instances();
  }

  Set<String> usedInstances() {
    return placed.keySet();
  }

  int tasks() {
    return placed.size();
  }

  @Override
  public Resources ofShare(String share) {
    return byShare.getOrDefault(share, Resources.NONE);
  }

  @Override
  public boolean haveUsed(Reservation reservation, String instance) {
    return placed.get(instance).stream()
        .anyMatch(each -> each.work().owner().equals(reservation.owner()));
  }

  @Override
  public Instance addedTo(Instance instance) {
    Instance after = instance;
    for (Backlog.Entry each : placed.get(instance.id())) {
      after = after.with(each.work().shape().need(), each.rules().group());
    }
    return after;
  }

  /**
   * Places the next task or the whole gang, or blocks the turn.
   *
   * @param isUntried false: it did not fit before the last change of the instances
   */
  boolean place(Turn turn, Backlog.Entry entry, boolean isUntried) {
    WaitingWork work = turn.work();
    List<String> reserved = reservedSlots(turn);
    Result result = inFreeRoom(entry, reserved, isUntried);
    if (result instanceof NoRoom(int placeable, Supplier<WaitReason.NoPlace> reason)) {
      List<String> borrowed = lent.places(work, fleet(), open -> placesOn(open, entry));
      if (borrowed.isEmpty()) {
        turn.block(() ->
            reason
                .get()
                .withReserved(view.reservations().instancesOfOthers(work.owner()))
                .forGang(placeable, work.shape().together()));
        return false;
      }
      result = new Found(List.of(), borrowed);
    }

    RivalStarts ahead =
        followsPolicy ? rivals.startsBeforeInAnyOrder(work, this) : rivals.startsBefore(work, this);
    if (ahead != null) {
      result =
          search(
              new Planner(ahead.leftOf(fleet()), chance), entry, untouched(reserved, work, ahead));
    }
    if (result instanceof Found found) {
      take(turn, entry, found);
      return true;
    }

    WaitReason behind = rivals.waitFor(Objects.requireNonNull(ahead));
    turn.block(() -> behind);
    turn.lacks(Turn.Shortage.RIVAL);
    return false;
  }

  private List<String> reservedSlots(Turn turn) {
    WaitingWork work = turn.work();
    return view.reservations().of(work.owner()).isEmpty()
        ? List.of()
        : ready.computeIfAbsent(work.owner(), _ -> view.readyFor(work)).stream()
            .skip(turn.places().size())
            .limit(work.shape().together())
            .toList();
  }

  /** Returns the reserved slots, or none if a higher rank may be about to pass them. */
  private static List<String> untouched(
      List<String> reserved, WaitingWork work, RivalStarts ahead) {
    boolean arePassed =
        ahead.work().getFirst().entitlement().outranks(work.entitlement())
            && (ahead.takeAll()
                || ahead.slots().stream().map(Slot::instance).anyMatch(reserved::contains));
    return arePassed ? List.of() : reserved;
  }

  /** Searches, unless the result is known. */
  private Result inFreeRoom(Backlog.Entry entry, List<String> reserved, boolean isUntried) {
    Shape shape = entry.work().shape();
    Result result = reserved.isEmpty() ? failed.get(shape.gang()) : null;
    if (result != null) {
      return result;
    } else if (shape.together() == 1
        && !isUntried
        && changedInstances().stream().noneMatch(shape::fits)) {
      result = noRoom(entry, 0, fleet());
    } else {
      tellSizes(entry.rules());
      result = search(planner, entry, reserved);
    }
    if (result instanceof NoRoom none && reserved.isEmpty() && entry.instances().isEmpty()) {
      failed.put(shape.gang(), none);
    }
    return result;
  }

  /** Only one strategy uses the sizes that wait, and they may be many. */
  private void tellSizes(Rules rules) {
    if (!plannerKnowsSizes && rules.strategies().contains(new Strategy.LeastFragmented())) {
      planner = new Planner(fleet().expecting(new LinkedHashMap<>(sizes)), chance);
      plannerKnowsSizes = true;
    }
  }

  private List<String> placesOn(Fleet fleet, Backlog.Entry entry) {
    return search(new Planner(fleet, chance), entry, List.of()) instanceof Found found
        ? found.others
        : List.of();
  }

  /** Finds the places of one start. It leaves the instances of {@code on} as they are. */
  private Result search(Planner on, Backlog.Entry entry, List<String> reserved) {
    Shape shape = entry.work().shape();
    Rules rules = entry.rules();
    Map<String, Integer> failures = view.failures(entry.definition());
    if (!entry.instances().isEmpty()) {
      return checkChosen(on.fleet(), entry, reserved);
    } else if (rules.sameAttribute() != null) {
      return searchDomain(new GangPlanner(on.fleet(), failures, chance), entry, reserved);
    }

    Planner trial = shape.together() == 1 && reserved.isEmpty() ? on : on.copy();
    if (rules.distinctInstance()) {
      reserved.forEach(id -> trial.countTask(id, rules.group()));
    }
    List<String> places = new ArrayList<>();
    while (reserved.size() + places.size() < shape.together()) {
      if (!places.isEmpty()) {
        var _ = trial.placeOn(places.getLast(), shape.need(), rules);
      }
      Optional<Instance> place =
          trial.choose(shape.need(), rules, trial.choice(rules), List.of(), failures);
      if (place.isEmpty()) {
        return noRoom(entry, reserved.size() + places.size(), trial.fleet());
      }
      places.add(place.get().id());
    }
    return new Found(reserved, places);
  }

  /** Checks the capacity on the instances that a policy has chosen. */
  private static Result checkChosen(Fleet fleet, Backlog.Entry entry, List<String> reserved) {
    List<String> others = new ArrayList<>(entry.instances());
    List<String> used = new ArrayList<>();
    for (String id : reserved) {
      if (others.remove(id)) {
        used.add(id);
      }
    }
    Gang rest = new Gang(entry.work().shape().need(), entry.rules(), others.size());
    if (others.isEmpty() || rest.fitsOn(others, fleet)) {
      return new Found(used, others);
    }
    List<Instance> chosen =
        others.stream().distinct().flatMap(id -> fleet.instance(id).stream()).toList();
    return new NoRoom(
        used.size() + Math.min(rest.placeable(chosen), others.size() - 1),
        () -> WaitReason.NoPlace.of(chosen, rest));
  }

  /** A gang leaves its reserved slots if only another domain has capacity for all of it. */
  private static Result searchDomain(
      GangPlanner gangs, Backlog.Entry entry, List<String> reserved) {
    Shape shape = entry.work().shape();
    Gang gang = new Gang(shape.need(), entry.rules(), shape.together());
    List<String> completed = reserved.isEmpty() ? List.of() : gangs.complete(gang, reserved);
    if (!completed.isEmpty()) {
      return new Found(reserved, completed.subList(reserved.size(), completed.size()));
    }

    List<String> elsewhere = gangs.place(gang);
    List<Instance> instances = gangs.fleet().instances();
    return elsewhere.isEmpty()
        ? new NoRoom(
            Math.max(reserved.size(), gang.placeable(instances)),
            Suppliers.memoize(() -> WaitReason.NoPlace.of(instances, gang)))
        : new Found(List.of(), elsewhere);
  }

  private static NoRoom noRoom(Backlog.Entry entry, int placeable, Fleet full) {
    Need need = entry.work().shape().need();
    return new NoRoom(
        placeable,
        Suppliers.memoize(() -> WaitReason.NoPlace.of(full.instances(), need, entry.rules())));
  }

  private void take(Turn turn, Backlog.Entry entry, Found found) {
    Shape shape = turn.work().shape();
    for (String id : found.others) {
      lent.take(id, entry);
      if (!planner.placeOn(id, shape.need(), entry.rules())) {
        planner = new Planner(fleet().with(lent.masked(id)), chance); // The room is lent.
      }
      changedInstances.computeIfPresent(id, (_, _) -> fleet().instance(id).orElseThrow());
    }
    found.reserved.forEach(id -> lent.take(id, entry));

    List<String> all = Stream.concat(found.reserved.stream(), found.others.stream()).toList();
    all.forEach(id -> placed.put(id, entry));
    turn.start(all);
    byShare.merge(shape.share(), shape.amount(), Resources::plus);
    failed = new HashMap<>();
  }
}
