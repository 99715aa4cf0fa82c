package dev.ordinal.engine.preemption;

import dev.ordinal.engine.preemption.plan.PreemptionPlan;
import dev.ordinal.engine.work.Where;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Remembers the owners that have preempted without getting a task, which no row shows. Others have
 * taken over their room, or their own choice has turned away from it. For one thread.
 */
final class FutilePreemptions {

  private static final int TURNS_MAX = 2;
  private static final int OWNERS_MAX = 10_000;
  private static final long PAUSE_MILLIS = Duration.ofHours(2).toMillis();

  /** Holds each owner that has preempted, the longest ago first. */
  private final SequencedMap<String, Owner> owners = new LinkedHashMap<>();

  private static final class Owner {
    int wantedTasks;
    long reservedUntilMillis;
    boolean hasLostRoom;
    int turns;
    long pausedUntilMillis;
  }

  /** Returns whether the owner's choice has turned away too often, so that it may not preempt. */
  boolean isPaused(String owner, long millis) {
    Owner known = owners.get(owner);
    return known != null && millis < known.pausedUntilMillis;
  }

  /**
   * Returns whether the owner's reservations have ever ended early, while none of its tasks began.
   */
  boolean hasLostRoom(PreemptionRequest request, Reservations all, long millis) {
    Owner known = owners.get(request.owner());
    if (known == null) {
      return false;
    }
    known.hasLostRoom |=
        millis < known.reservedUntilMillis
            && request.count() == known.wantedTasks
            && all.of(request.owner()).isEmpty();
    return known.hasLostRoom;
  }

  /** Takes a plan that has been committed. */
  void note(PreemptionRequest request, PreemptionPlan plan, long millis) {
    if (plan.written().stream().allMatch(Reservation::waits)) {
      return;
    }
    Owner owner = owners.getOrDefault(request.owner(), new Owner());
    owner.wantedTasks = request.count();
    owner.reservedUntilMillis = millis + Reservation.LIFETIME.toMillis();
    if (turnsAway(request, plan) && ++owner.turns >= TURNS_MAX) {
      owner.pausedUntilMillis = millis + PAUSE_MILLIS;
    }
    owners.putLast(request.owner(), owner);
    if (owners.size() > OWNERS_MAX) {
      owners.pollFirstEntry();
    }
  }

  private static boolean turnsAway(PreemptionRequest request, PreemptionPlan plan) {
    Set<String> kept = plan.slots().stream().map(Slot::instance).collect(Collectors.toSet());
    return request.where() instanceof Where.Chosen
        && !plan.victims().isEmpty()
        && plan.dropped().stream()
            .anyMatch(each ->
                each.owner().equals(request.owner())
                    && !each.victims().isEmpty()
                    && !kept.containsAll(each.instances()));
  }
}
