package dev.ordinal.engine.queue.plan;

import dev.ordinal.manager.reservation.FreeResources;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.scheduler.chain.Fleet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * These are the starts of other schedulers that come before some work.
 *
 * @param slots the capacity that they are expected to take
 * @param takeAll whether the work must wait wherever it would go: too many starts are ahead, or
 *     they fill the ceiling of its share
 */
public record RivalStarts(List<WaitingWork> work, List<Slot> slots, boolean takeAll) {
  public RivalStarts {
    work = List.copyOf(work);
    slots = List.copyOf(slots);
  }

  /** Returns what they leave of these instances. */
  public Fleet leftOf(Fleet fleet) {
    if (takeAll) {
      return Fleet.of(List.of());
    }

    Map<String, FreeResources> changed = new LinkedHashMap<>();
    for (Slot slot : slots) {
      fleet
          .instance(slot.instance())
          .ifPresent(
              host -> changed.computeIfAbsent(host.id(), _ -> new FreeResources(host)).take(slot));
    }

    Fleet left = fleet;
    for (FreeResources each : changed.values()) {
      left = left.with(each.instance());
    }
    return left;
  }
}
