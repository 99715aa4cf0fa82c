package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.Backfill;
import dev.ordinal.manager.reservation.Release;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import java.util.Comparator;
import java.util.Objects;

/** Reads when the tasks with time limits will have ended. */
@Internal
public final class TaskEnds {

  private TaskEnds() {}

  /** See {@link Overruns#endMillis}. A task that is still starting counts from its launch. */
  public static long millis(Catalog seen, Task task) {
    return task.limits().runSeconds() == null
        ? Overruns.NEVER
        : Charges.definition(seen, task)
            .map(definition ->
                Overruns.endMillis(
                    Objects.requireNonNullElse(task.progress().startedAt(), task.createdAt()),
                    task.limits(),
                    definition))
            .orElse(Overruns.NEVER);
  }

  /** Returns the capacity that these reservations of a cluster lend. */
  public static Backfill backfill(Catalog seen, String cluster, Reservations reservations) {
    return new Backfill(
        reservations,
        id ->
            seen.instanceState(cluster, id)
                .filter(state -> state.instance().isRegistered())
                .map(state ->
                    seen.documents()
                        .derived(state, Backfill.Host.class, () -> host(seen, cluster, id))));
  }

  private static Backfill.Host host(Catalog seen, String cluster, String id) {
    return new Backfill.Host(
        ReservationRows.unreserved(seen, cluster, id).orElseThrow(),
        seen.tasksOn(cluster, id).stream()
            .map(Versioned::value)
            .map(task -> seen.documents().derived(task, Release.class, () -> release(seen, task)))
            .filter(end -> end.millis() != Overruns.NEVER)
            .sorted(Comparator.comparingLong(end -> -end.slot().cpu()))
            .toList());
  }

  private static Release release(Catalog seen, Task task) {
    Slot slot = Slot.of(task.instanceId(), Charges.taken(seen, task), task.gpuIds());
    return new Release(task.id(), slot, millis(seen, task));
  }
}
