package dev.ordinal.engine.preemption.plan;

import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.manager.waiting.Objection;
import java.util.List;

/**
 * Lists what one transaction changes for a request.
 *
 * @param held all reservations of the owner afterwards
 * @param written those of them that are new or renewed
 * @param dropped the reservations to delete, also those of others that are taken over
 * @param victims the tasks to stop
 * @param objections the rules for which tasks got no capacity by preemption
 */
public record PreemptionPlan(
    List<Reservation> held,
    List<Reservation> written,
    List<Reservation> dropped,
    List<Allocation> victims,
    List<Objection> objections) {
  public static final PreemptionPlan NONE =
      new PreemptionPlan(List.of(), List.of(), List.of(), List.of(), List.of());

  public PreemptionPlan {
    held = List.copyOf(held);
    written = List.copyOf(written);
    dropped = List.copyOf(dropped);
    victims = List.copyOf(victims);
    objections = List.copyOf(objections);
  }

  public boolean changesNothing() {
    return written.isEmpty() && dropped.isEmpty();
  }

  /** Returns one slot for each task that gets resources. */
  public List<Slot> slots() {
    return held.stream().flatMap(each -> each.slots().stream()).toList();
  }
}
