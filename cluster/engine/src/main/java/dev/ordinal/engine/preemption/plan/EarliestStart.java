package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.FreeResources;
import dev.ordinal.manager.reservation.Release;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds out from time limits when and where waiting tasks can start. */
final class EarliestStart {

  private final PendingTasks pending;
  private final ClusterSnapshot snapshot;
  private final SchedulerChoice choice;
  private final SearchSpace space;

  /** An instance has capacity for one more task from this time on. */
  private record Opening(InstanceAllocations host, long millis) {}

  /**
   * @param pending the tasks of one reservation
   * @param others the reservations, without the owner's waiting ones
   */
  EarliestStart(
      PendingTasks pending, ClusterSnapshot snapshot, Reservations others, SchedulerChoice choice) {
    this.pending = pending;
    this.snapshot = snapshot;
    this.choice = choice;
    Reservations ahead = others;
    NavigableSet<Reservation> own = snapshot.reservations().of(pending.owner());
    if (!own.isEmpty() && own.getLast().waits()) {
      for (Reservation later : others.all().tailSet(own.getLast(), false)) {
        ahead = ahead.without(later);
      }
    }
    this.space = new SearchSpace(pending, snapshot, ahead, SearchSpace.Mode.WAIT, choice);
  }

  /**
   * Returns the slots that are free first. It returns nothing if a task that could be awaited has
   * no limit, because that task may end much sooner than all limits.
   */
  Optional<List<Slot>> slots() {
    List<InstanceAllocations> hosts = snapshot.instances().stream().filter(space::mayFit).toList();
    if (choice.gangChoice().isPresent()
        || hosts.stream().flatMap(this::awaitable).anyMatch(each -> !hasKnownEnd(each))) {
      return Optional.empty();
    }
    return pending.domains(hosts, InstanceAllocations::instance).stream()
        .map(domain ->
            domain.stream()
                .flatMap(host -> openings(host).stream())
                .sorted(Comparator.comparingLong(Opening::millis))
                .toList())
        .filter(openings -> openings.size() >= pending.count())
        .min(Comparator.comparingLong(this::start))
        .map(this::latestSlots)
        .filter(slots -> slots.size() == pending.count());
  }

  private long start(List<Opening> earliestFirst) {
    return earliestFirst.get(pending.count() - 1).millis;
  }

  /** Of the capacity that is free at the start, it takes what stands idle for the shortest time. */
  private List<Slot> latestSlots(List<Opening> earliestFirst) {
    long start = start(earliestFirst);
    Map<InstanceAllocations, Integer> counts = new LinkedHashMap<>();
    earliestFirst.reversed().stream()
        .filter(each -> each.millis <= start)
        .limit(pending.count())
        .forEach(each -> counts.merge(each.host, 1, Integer::sum));
    List<Slot> slots = new ArrayList<>();
    counts.forEach((host, count) -> {
      FreeResources free = space.free(host, Selection.EMPTY);
      awaitable(host)
          .filter(each -> each.endMillis() <= start)
          .forEach(each -> each.releaseTo(free));
      free.preferBusyGpus();
      slots.addAll(pending.slotsOn(free.instance(), count));
    });
    slots.sort(Comparator.comparing(Slot::instance));
    return slots;
  }

  private List<Opening> openings(InstanceAllocations host) {
    FreeResources free = space.free(host, Selection.EMPTY);
    List<Opening> openings =
        new ArrayList<>(
            Collections.nCopies(
                space.capacity(free.instance(), pending.count()), new Opening(host, 0)));
    for (Allocation next : limited(host)) {
      if (openings.size() < pending.count()) {
        next.releaseTo(free);
        int more = space.capacity(free.instance(), pending.count()) - openings.size();
        openings.addAll(
            Collections.nCopies(Math.max(0, more), new Opening(host, next.endMillis())));
      }
    }
    return openings;
  }

  /** Returns when these slots are free, if the limits of running tasks tell that. */
  Optional<Reservation.Estimate> estimate(List<Slot> slots) {
    long start =
        slots.stream().collect(Collectors.groupingBy(Slot::instance)).values().stream()
            .mapToLong(this::freeMillis)
            .max()
            .orElse(0);
    long hold = pending.holdMillis();
    return start == 0 || start == Overruns.NEVER
        ? Optional.empty()
        : Optional.of(
            new Reservation.Estimate(
                new Moment(start), hold == Overruns.NEVER ? null : new Moment(start + hold)));
  }

  private long freeMillis(List<Slot> onOneInstance) {
    InstanceAllocations host = snapshot.instance(onOneInstance.getFirst().instance()).orElseThrow();
    return Release.whenFree(
        onOneInstance,
        space.free(host, Selection.EMPTY),
        limited(host).stream()
            .map(each -> new Release(each.id(), each.slot(), each.endMillis()))
            .toList());
  }

  private List<Allocation> limited(InstanceAllocations host) {
    return awaitable(host)
        .filter(this::hasKnownEnd)
        .sorted(Comparator.comparingLong(Allocation::endMillis))
        .toList();
  }

  /** A task outlasts its end if it is stuck in its start. */
  private boolean hasKnownEnd(Allocation one) {
    return one.endMillis() != Overruns.NEVER && one.endMillis() >= snapshot.now().millis();
  }

  private Stream<Allocation> awaitable(InstanceAllocations host) {
    return space.occupants(host).filter(each -> pending.mayWaitFor(each, snapshot.now()));
  }
}
