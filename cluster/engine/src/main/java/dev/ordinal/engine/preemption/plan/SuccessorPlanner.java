package dev.ordinal.engine.preemption.plan;

import com.google.common.collect.ListMultimap;
import com.google.common.collect.MultimapBuilder;
import com.google.common.hash.Hashing;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.FreeResources;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.waiting.Objection;
import dev.ordinal.scheduler.chain.Gang;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reserves the capacity of the tasks that a scheduler suspends, for the successors that it names.
 * An object serves one plan, and gets the successors in their order.
 */
public final class SuccessorPlanner {
  private final ClusterSnapshot snapshot;

  /** Holds the suspended tasks, by instance. */
  private final ListMultimap<String, Allocation> leaving =
      MultimapBuilder.treeKeys().arrayListValues().build();

  private Reservations respected;

  /** The owners in {@code released} have no claim by their reservations. */
  public SuccessorPlanner(
      ClusterSnapshot snapshot, Collection<Task> suspended, Collection<String> released) {
    this.snapshot = snapshot;
    this.respected = snapshot.reservations();
    released.forEach(owner -> respected = without(owner));
    allocations(snapshot, suspended)
        .filter(task -> !task.isOverdue(snapshot.now()))
        .distinct()
        .forEach(task -> leaving.put(task.slot().instance(), task));
  }

  /** Returns why one of these tasks cannot be suspended now. */
  public static Optional<Objection> objection(ClusterSnapshot snapshot, Collection<Task> tasks) {
    return allocations(snapshot, tasks)
        .filter(task -> !task.isStopping())
        .flatMap(task -> VictimRule.objectionToStop(task, snapshot, Long.MAX_VALUE).stream())
        .findFirst();
  }

  /** Returns whether one of these tasks should have stopped by now. */
  public static boolean isAnyOverdue(ClusterSnapshot snapshot, Collection<Task> tasks) {
    return allocations(snapshot, tasks).anyMatch(task -> task.isOverdue(snapshot.now()));
  }

  private static Stream<Allocation> allocations(ClusterSnapshot snapshot, Collection<Task> tasks) {
    return tasks.stream()
        .flatMap(task ->
            snapshot.instance(task.instanceId()).stream()
                .flatMap(host -> host.tasks().stream())
                .filter(each -> each.id().equals(task.id())));
  }

  private Reservations without(String owner) {
    Reservations others = respected;
    for (Reservation own : respected.of(owner)) {
      others = others.without(own);
    }
    return others;
  }

  /**
   * Returns the reservation of the next successor, if its capacity and its ceiling allow one. It
   * replaces all others of its owner.
   *
   * @param instances the ID for each task; empty: any will do
   */
  public Optional<Reservation> reserve(PendingTasks successor, List<String> instances) {
    Reservations others = without(successor.owner());
    if (!Headroom.of(successor, snapshot, others).without(leaving.values().stream()).isAmple()) {
      return Optional.empty();
    }
    List<Slot> slots =
        slots(successor, instances.isEmpty() ? choose(successor, others) : instances, others);
    if (slots.isEmpty()) {
      return Optional.empty();
    }
    Reservation reservation =
        new Reservation(
            Hashing.murmur3_128()
                .hashUnencodedChars(successor.owner() + "/" + snapshot.order())
                .toString(),
            successor.owner(),
            successor.entitlement(),
            Reservation.Purpose.PREEMPTION,
            snapshot.now(),
            Reservation.expiry(snapshot.now()),
            successor.amount(successor.count()),
            slots,
            List.of(),
            null);
    respected = others.with(reservation);
    return Optional.of(reservation);
  }

  /** Looks at the instances of the suspended tasks first, and at all only if that fails. */
  private List<String> choose(PendingTasks successor, Reservations others) {
    List<String> near =
        firstFit(
            successor,
            leaving.keySet().stream().flatMap(id -> snapshot.instance(id).stream()),
            others);
    return near.isEmpty() ? firstFit(successor, snapshot.instances().stream(), others) : near;
  }

  private List<String> firstFit(
      PendingTasks successor, Stream<InstanceAllocations> hosts, Reservations others) {
    return new Gang(successor.need(), successor.rules(), successor.count())
        .firstFit(hosts.map(host -> cleared(host, successor, others)).toList());
  }

  /** Returns a slot on each of these instances, or none. */
  private List<Slot> slots(PendingTasks successor, List<String> instances, Reservations others) {
    Map<String, Iterator<Slot>> offers = new HashMap<>();
    List<Slot> slots = new ArrayList<>();
    for (String id : instances) {
      Iterator<Slot> offer =
          offers.computeIfAbsent(
              id,
              _ ->
                  snapshot
                      .instance(id)
                      .map(host ->
                          successor.slotsOn(
                              cleared(host, successor, others),
                              Collections.frequency(instances, id)))
                      .orElse(List.of())
                      .iterator());
      if (!offer.hasNext()) {
        return List.of();
      }
      slots.add(offer.next());
    }
    return Collections.unmodifiableList(slots);
  }

  private Instance cleared(InstanceAllocations host, PendingTasks successor, Reservations others) {
    FreeResources free = new FreeResources(host.instance());
    leaving.get(host.id()).forEach(task -> task.releaseTo(free));
    others.on(host.id()).stream()
        .filter(each -> each.binds(successor.entitlement()))
        .forEach(each -> {
          each.slotsOn(host.id()).forEach(free::take);
          free.countTasks(Reservation.groupOf(each.owner()), 1);
        });
    free.preferBusyGpus();
    return free.instance();
  }
}
