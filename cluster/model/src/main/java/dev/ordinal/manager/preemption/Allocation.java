package dev.ordinal.manager.preemption;

import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/**
 * A task that has not stopped, or one slot of a reservation.
 *
 * @param id of the task or reservation
 * @param stopMillis how long the task may take to stop
 * @param stoppingSince null: it was not told to stop
 */
public record Allocation(
    String id,
    Kind kind,
    String group,
    Entitlement entitlement,
    Slot slot,
    Moment createdAt,
    long stopMillis,
    @Nullable Moment stoppingSince) {
  /** The order of preemption: the lowest rank first, then reservations, then the youngest. */
  static final Comparator<Allocation> VICTIM_ORDER =
      Comparator.comparing(Allocation::entitlement, Entitlement.BY_RANK)
          .thenComparing(Allocation::isTask)
          .thenComparing(each -> each.kind == Kind.GANG)
          .thenComparingLong(each -> -each.createdAt.millis())
          .thenComparing(Allocation::id);

  /** The time for an agent to hear of a stop, and to report the end. */
  private static final long GRACE_MILLIS = 30_000;

  /** What becomes of its room. */
  public enum Kind {
    /** It ends some time, and leaves the room to others. */
    TASK,
    /** The same, but it stops only together with its whole group. */
    GANG,
    /** Its service replaces it. */
    SERVICE,
    /** Its daemon replaces it on the same instance. */
    DAEMON,
    /** A reservation that can be taken over. */
    RESERVED,
    /** A reservation for a replacement. */
    REPLACEMENT
  }

  static Allocation of(Reservation reservation, Slot slot) {
    Kind kind =
        reservation.purpose() == Reservation.Purpose.REPLACEMENT ? Kind.REPLACEMENT : Kind.RESERVED;
    return new Allocation(
        reservation.id(),
        kind,
        reservation.owner(),
        reservation.entitlement(),
        slot,
        reservation.since(),
        0,
        null);
  }

  /** Occupants with the same unit give way together. */
  String unit() {
    return kind == Kind.GANG ? group : id;
  }

  boolean isTask() {
    return kind != Kind.RESERVED && kind != Kind.REPLACEMENT;
  }

  /** Whether waiting does not free its room. */
  boolean isLongRunning() {
    return kind == Kind.SERVICE || kind == Kind.DAEMON || kind == Kind.REPLACEMENT;
  }

  boolean isStopping() {
    return stoppingSince != null;
  }

  /** Whether it should have stopped by now. */
  boolean isOverdue(Moment now) {
    return stoppingSince != null
        && now.millis() - stoppingSince.millis() > stopMillis + GRACE_MILLIS;
  }
}
