package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.FreeResources;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks whether the reservations of an owner still serve its pending tasks. */
record ReservationCheck(PendingTasks pending, ClusterSnapshot snapshot, SchedulerChoice choice) {

  boolean isForPending(Reservation own) {
    return own.purpose() == Reservation.Purpose.REPLACEMENT
        || (own.entitlement().equals(pending.entitlement())
            && own.amount().equals(pending.amount(pending.least())));
  }

  /** Returns whether a reservation of the owner suits the tasks, and will get its resources. */
  boolean isValid(Reservation own) {
    return isForPending(own)
        && own.slots().size() == pending.least()
        && isInOneDomain(own)
        && !isDeclined(own)
        && own.slots().stream().allMatch(slot -> slot.holds(pending.need()))
        && own.instances().stream()
            .allMatch(id ->
                (pending.instances().isEmpty() || pending.instances().contains(id))
                    && snapshot.instance(id).filter(host -> willBeFree(own, host)).isPresent());
  }

  /** A choice for the whole gang is asked again at each renewal. */
  private boolean isDeclined(Reservation own) {
    return own.needsRenewal(snapshot.now())
        && choice
            .gangChoice()
            .filter(gang ->
                gang.apply(hosts(own).map(host -> freeFor(own, host).instance()).toList())
                    .isEmpty())
            .isPresent();
  }

  private Stream<InstanceAllocations> hosts(Reservation own) {
    return own.instances().stream().flatMap(id -> snapshot.instance(id).stream());
  }

  private boolean isInOneDomain(Reservation own) {
    List<Instance> hosts = hosts(own).map(InstanceAllocations::instance).toList();
    return pending.domains(hosts, each -> each).contains(hosts);
  }

  private boolean willBeFree(Reservation own, InstanceAllocations host) {
    Moment now = snapshot.now();
    if (host.stopping().stream()
        .anyMatch(task -> task.isOverdue(now) && own.victims().contains(task.asVictim()))) {
      return false;
    }
    FreeResources free = freeFor(own, host);
    // An agent that only changes its manager is back soon. Moving at once would waste the victims.
    boolean isUsable =
        host.instance().isAgentConnected()
            ? pending.fits(free.instance())
                && (!own.needsRenewal(now) || choice.accepts(free.instance()))
            : own.purpose() != Reservation.Purpose.REPLACEMENT && !own.needsRenewal(now);
    return isUsable && free.hasFree(own.slotsOn(host.id()));
  }

  /** Returns what is free once the tasks have left that the reservation counts on. */
  private FreeResources freeFor(Reservation own, InstanceAllocations host) {
    Moment now = snapshot.now();
    FreeResources free = new FreeResources(host.instance());
    host.tasks().stream()
        .filter(
            task -> pending.reliesOn(task, now) || (own.waits() && pending.mayWaitFor(task, now)))
        .forEach(each -> each.releaseTo(free));
    if (!own.waits()) {
      Set<Reservation> earlier = snapshot.reservations().on(host.id()).headSet(own, false);
      earlier.forEach(each -> each.slotsOn(host.id()).forEach(free::take));
      // The reservation of a service may count on the capacity of its own stopping task.
      host.stopping().stream()
          .filter(
              task -> task.isLongRunning() && !task.isOverdue(now) && !pending.reliesOn(task, now))
          .filter(task -> earlier.stream().anyMatch(each -> each.owner().equals(task.group())))
          .forEach(task -> task.releaseTo(free));
    }
    return free;
  }
}
