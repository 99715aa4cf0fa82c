package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.reservation.FreeResources;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells one search what is free on each instance, and who is in the way. */
final class SearchSpace {

  private final PendingTasks pending;
  private final ClusterSnapshot snapshot;
  private final Reservations reservations;
  private final Mode mode;
  private final SchedulerChoice choice;
  private final Map<String, Victim> victims = new HashMap<>();
  private final Map<String, Free> freeAtFirst = new HashMap<>();
  private @Nullable Resources capacity;
  private boolean sparesOwnShare;
  private boolean isSpecific;
  private int looks;

  /** Says which allocations may have to leave. */
  enum Mode {
    /**
     * Nothing leaves, not even a stopping task. The tasks only overtake waiting reservations of a
     * lower rank.
     */
    PASS,
    /** The {@link VictimRule} decides what leaves. */
    PREEMPT,
    /** Tasks leave when they end by themselves. */
    WAIT,
    /** The same, but only those count that are younger than the owner's reservation. */
    MOVE;

    boolean waits() {
      return this == WAIT || this == MOVE;
    }
  }

  /**
   * @param reservations without those of the owner that the result replaces
   */
  SearchSpace(
      PendingTasks pending,
      ClusterSnapshot snapshot,
      Reservations reservations,
      Mode mode,
      SchedulerChoice choice) {
    this.pending = pending;
    this.snapshot = snapshot;
    this.reservations = reservations;
    this.mode = mode;
    this.choice = choice;
  }

  PendingTasks pending() {
    return pending;
  }

  ClusterSnapshot snapshot() {
    return snapshot;
  }

  Reservations reservations() {
    return reservations;
  }

  Mode mode() {
    return mode;
  }

  /** Returns whether an equal request of another owner could have another result. */
  boolean isSpecific() {
    return isSpecific || choice.gangChoice().isPresent();
  }

  /** Returns the same search with one of these instances for each task. */
  SearchSpace on(List<String> places) {
    return new SearchSpace(pending.on(places), snapshot, reservations, mode, choice);
  }

  /** Returns the same search without victims in the share of the pending tasks. */
  SearchSpace sparingOwnShare() {
    SearchSpace other = new SearchSpace(pending, snapshot, reservations, mode, choice);
    other.sparesOwnShare = true;
    return other;
  }

  private boolean isSpared(Allocation one) {
    return one.kind() == Allocation.Kind.REPLACEMENT
        || (mode == Mode.PREEMPT && pending.options().spared().contains(one.id()))
        || (sparesOwnShare
            && one.isTask()
            && one.entitlement().share().equals(pending.entitlement().share()));
  }

  /** Counts how often the search has added up what is free on an instance. */
  int looks() {
    return looks;
  }

  /** Returns false if no task fits, whoever leaves. */
  boolean mayFit(InstanceAllocations host) {
    return pending.rules().queriesLookAtTasks()
        || pending.fits(mode.waits() ? host.vacated() : host.empty());
  }

  /** Returns the tasks that are not stopping, and the reserved slots that must be respected. */
  Stream<Allocation> occupants(InstanceAllocations host) {
    return Stream.concat(host.tasks().stream().filter(each -> !each.isStopping()), reserved(host));
  }

  private Stream<Allocation> reserved(InstanceAllocations host) {
    return reservations.on(host.id()).stream()
        .filter(each -> each.binds(pending.entitlement()))
        .flatMap(each -> each.slotsOn(host.id()).stream().map(slot -> Allocation.of(each, slot)));
  }

  /** Returns the victims that these allocations belong to, the cheapest first. */
  List<Victim> victims(Stream<Allocation> allocations) {
    Map<String, Victim> found = new HashMap<>();
    allocations.forEach(each -> {
      if (each.group().equals(pending.owner())) {
        isSpecific = true;
      } else if (!isSpared(each)) {
        found.put(unit(each), victims.computeIfAbsent(unit(each), _ -> victim(each)));
      }
    });
    return found.values().stream().sorted(Victim.CHEAPEST_FIRST).toList();
  }

  private Victim victim(Allocation one) {
    List<Allocation> members = members(one);
    return new Victim(
        unit(one),
        members,
        Allocation.sum(members.stream()),
        members.stream().map(this::cost).reduce(Cost::plus).orElseThrow());
  }

  /** Only a task that is stopped loses work. Other allocations count by their number. */
  Cost cost(Allocation leaving) {
    if (mode != Mode.PREEMPT || !leaving.isTask()) {
      return Cost.least(leaving.entitlement());
    } else if (capacity == null) {
      capacity =
          snapshot.instances().stream()
              .map(InstanceAllocations::capacity)
              .reduce(Resources.NONE, Resources::plus);
    }
    return Cost.ofStopping(leaving, capacity, snapshot.now());
  }

  /** The tasks of a gang are stopped together, but end one by one. */
  private String unit(Allocation allocation) {
    return mode.waits() ? allocation.id() : allocation.unit();
  }

  private List<Allocation> members(Allocation one) {
    if (!one.isTask()) {
      return reservations.on(one.slot().instance()).stream()
          .filter(each -> each.id().equals(one.id()))
          .flatMap(each -> each.slots().stream().map(slot -> Allocation.of(each, slot)))
          .toList();
    }
    return one.kind() == Allocation.Kind.GANG && !mode.waits()
        ? snapshot.gang(one.group()).stream().filter(each -> !each.isStopping()).toList()
        : List.of(one);
  }

  /** Returns what is free once the stopping tasks and the chosen victims have left. */
  FreeResources free(InstanceAllocations host, Selection chosen) {
    looks++;
    FreeResources free = new FreeResources(host.instance());
    host.tasks().stream()
        .filter(task ->
            task.isStopping()
                ? mode != Mode.PASS && pending.reliesOn(task, snapshot.now())
                : chosen.victims().containsKey(unit(task)))
        .forEach(each -> each.releaseTo(free));
    reserved(host)
        .filter(each -> !chosen.victims().containsKey(each.id()))
        .forEach(each -> each.takeFrom(free));
    return free;
  }

  /** Returns whether the chosen slots of an instance lack this resource if nobody leaves. */
  boolean lacks(Resources.Kind kind, String instance, Selection chosen) {
    int tasks = chosen.slotsOn(instance);
    return tasks > 0
        && pending.lacks(
            kind,
            freeAtFirst.computeIfAbsent(instance, _ -> left(instance, Selection.EMPTY).free()),
            tasks);
  }

  /** Returns how many of the tasks fit on an instance, up to {@code most}. */
  int capacity(Instance instance, int most) {
    int allowed = Math.min(most, slotsMax(instance.id()));
    int count = 0;
    for (Instance left = instance;
        count < allowed && pending.fits(left) && isAccepted(left);
        left = left.with(pending.need(), pending.rules().group())) {
      count++;
    }
    return count;
  }

  private boolean isAccepted(Instance instance) {
    boolean isAccepted = choice.accepts(instance);
    isSpecific |= !isAccepted;
    return isAccepted;
  }

  /** Returns how many more slots the request wants on an instance, however much is free. */
  int slotsMax(String instance) {
    int had =
        (int)
            reservations.on(instance).stream()
                .filter(each -> each.owner().equals(pending.owner()))
                .count();
    int wanted =
        pending.instances().isEmpty() ? Integer.MAX_VALUE : pending.instances().count(instance);
    return Math.max(0, (pending.rules().distinctInstance() ? Math.min(1, wanted) : wanted) - had);
  }

  /** Returns an instance as it is once the chosen victims have left. */
  Instance left(String instance, Selection chosen) {
    return free(snapshot.instance(instance).orElseThrow(), chosen).instance();
  }

  List<Slot> slots(Selection chosen) {
    return chosen.slots().keySet().stream()
        .flatMap(id -> pending.slotsOn(left(id, chosen), chosen.slotsOn(id)).stream())
        .toList();
  }
}
