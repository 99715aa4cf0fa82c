package dev.ordinal.engine.preemption;

import dev.ordinal.engine.preemption.plan.PreemptionPlan;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Slot;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Remembers the owners that have preempted without getting a task, which no row shows. Others have
 * taken over their capacity, or their own choice has turned away from it. For one thread.
 */
final class FutilePreemptions {

  private static final int TURNS_MAX = 2;
  private static final int OWNERS_MAX = 10_000;
  private static final long REMEMBERED_MILLIS = Duration.ofDays(1).toMillis();
  private static final long PAUSE_MILLIS = Duration.ofHours(2).toMillis();

  /** Holds each owner that has preempted, the longest ago first. */
  private final SequencedMap<String, Owner> owners = new LinkedHashMap<>();

  private static final class Owner {
    int wantedTasks;
    long reservedMillis;
    boolean hasLostRoom;

    /** A turn counts when further tasks are preempted, which a later plan may do. */
    boolean hasTurned;

    int turns;
    long pausedUntilMillis;
  }

  /** Returns whether the owner's choice has turned away too often, so that it may not preempt. */
  boolean isPaused(String owner, long millis) {
    Owner known = owners.get(owner);
    return known != null && millis < known.pausedUntilMillis;
  }

  /** Returns whether the owner has lost the capacity of its victims without starting a task. */
  boolean hasLostRoom(PreemptionRequest request, Catalog seen) {
    Owner known = owners.get(request.owner());
    if (known == null) {
      return false;
    }
    TaskTemplate tasks = request.template();
    if (!known.hasLostRoom
        && ReservationRows.in(seen, tasks.cluster()).of(request.owner()).isEmpty()) {
      known.hasLostRoom =
          request.count() == known.wantedTasks
              && seen.liveTasksFrom(tasks.cluster(), tasks.rules().group(), "")
                  .noneMatch(task ->
                      task.entitlement().equals(tasks.entitlement())
                          && task.createdAt().millis() >= known.reservedMillis);
      if (!known.hasLostRoom && known.turns == 0) {
        owners.remove(request.owner());
      }
    }
    return known.hasLostRoom;
  }

  /** Forgets the owners that have not preempted for a day. */
  void forgetOld(long millis) {
    while (!owners.isEmpty()
        && (owners.size() > OWNERS_MAX
            || millis - owners.firstEntry().getValue().reservedMillis > REMEMBERED_MILLIS)) {
      owners.pollFirstEntry();
    }
  }

  /** Takes a plan that has been committed. */
  void note(PreemptionRequest request, PreemptionPlan plan, long millis) {
    Owner owner = owners.getOrDefault(request.owner(), new Owner());
    owner.hasTurned =
        turnsAway(request, plan) || (owner.hasTurned && owner.wantedTasks == request.count());
    if (plan.written().stream().allMatch(Reservation::waits)) {
      return;
    }
    owner.wantedTasks = request.count();
    owner.reservedMillis = millis;
    if (owner.hasTurned && !plan.victims().isEmpty()) {
      owner.hasTurned = false;
      if (++owner.turns >= TURNS_MAX) {
        owner.pausedUntilMillis = millis + PAUSE_MILLIS;
      }
    }
    owners.putLast(request.owner(), owner);
  }

  private static boolean turnsAway(PreemptionRequest request, PreemptionPlan plan) {
    Set<String> kept = plan.slots().stream().map(Slot::instance).collect(Collectors.toSet());
    return request.where() instanceof Where.Chosen
        && plan.dropped().stream()
            .anyMatch(each ->
                each.owner().equals(request.owner())
                    && !each.victims().isEmpty()
                    && !kept.containsAll(each.instances()));
  }
}
