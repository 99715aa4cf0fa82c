package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.reservation.FreeResources;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.share.Resources;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An allocation takes resources on an instance. It is a task that has not stopped, or one slot of a
 * reservation.
 *
 * @param id of the task or reservation
 * @param stopMillis how long the task may take to stop
 * @param stoppingSince null: it was not told to stop
 * @param endMillis when it will have ended by its time limit, or {@link Overruns#NEVER}
 */
public record Allocation(
    String id,
    Kind kind,
    String group,
    Entitlement entitlement,
    Slot slot,
    Moment createdAt,
    long stopMillis,
    @Nullable Moment stoppingSince,
    long endMillis) {
  /**
   * Victims of equal cost are chosen in this order: the lowest rank, reservations before tasks,
   * single tasks before gangs, and the youngest.
   */
  static final Comparator<Allocation> VICTIM_ORDER =
      Comparator.comparing(Allocation::entitlement, Entitlement.BY_RANK)
          .thenComparing(Allocation::isTask)
          .thenComparing(each -> each.kind == Kind.GANG)
          .thenComparingLong(each -> -each.createdAt.millis())
          .thenComparing(Allocation::id);

  /** An agent gets this much time to hear of a stop, and to report the end. */
  private static final long GRACE_MILLIS = 30_000;

  /** Says whether and how the resources become free. */
  public enum Kind {
    /** The task ends by itself, and leaves its resources to others. */
    TASK,
    /** The task ends by itself, but is preempted only together with its whole group. */
    GANG,
    /** The task's service replaces it. */
    SERVICE,
    /** The task's daemon replaces it on the same instance. */
    DAEMON,
    /** This reservation waits for tasks to end by themselves. Others may take it over. */
    WAITING,
    /** This reservation waits for its victims. Others may take it over. */
    RESERVED,
    /** This reservation is for a replacement, and nobody may take it over. */
    REPLACEMENT
  }

  static Allocation of(Reservation reservation, Slot slot) {
    Kind kind =
        switch (reservation.purpose()) {
          case REPLACEMENT -> Kind.REPLACEMENT;
          case PREEMPTION -> Kind.RESERVED;
          case WAITING -> Kind.WAITING;
        };
    return new Allocation(
        reservation.id(),
        kind,
        reservation.owner(),
        reservation.entitlement(),
        slot,
        reservation.since(),
        0,
        null,
        Optional.ofNullable(reservation.estimate())
            .map(Reservation.Estimate::end)
            .map(Moment::millis)
            .orElse(Overruns.NEVER));
  }

  static Resources sum(Stream<Allocation> allocations) {
    return allocations.map(each -> each.slot.amount()).reduce(Resources.NONE, Resources::plus);
  }

  long ageSeconds(Moment now) {
    return Duration.ofMillis(Math.max(0, now.millis() - createdAt.millis())).toSeconds();
  }

  Reservation.Victim asVictim() {
    return new Reservation.Victim(id, slot.instance());
  }

  /** Names the unit of preemption. Allocations of one unit are preempted together. */
  String unit() {
    return kind == Kind.GANG ? group : id;
  }

  /** Takes its resources from {@code free}. A stopping task does not count for its group. */
  void takeFrom(FreeResources free) {
    free.take(slot);
    free.countTasks(group, isStopping() ? 0 : 1);
  }

  /** Gives its resources back to {@code free}. */
  void releaseTo(FreeResources free) {
    free.release(slot);
    free.countTasks(group, isStopping() ? 0 : -1);
  }

  boolean isTask() {
    return kind != Kind.WAITING && kind != Kind.RESERVED && kind != Kind.REPLACEMENT;
  }

  /** Returns whether its owner keeps the resources, so that waiting does not free them. */
  boolean isLongRunning() {
    return kind == Kind.SERVICE || kind == Kind.DAEMON || kind == Kind.REPLACEMENT;
  }

  boolean isStopping() {
    return stoppingSince != null;
  }

  /** Returns whether it should have stopped by now. */
  boolean isOverdue(Moment now) {
    return stoppingSince != null
        && now.millis() - stoppingSince.millis() > stopMillis + GRACE_MILLIS;
  }
}
