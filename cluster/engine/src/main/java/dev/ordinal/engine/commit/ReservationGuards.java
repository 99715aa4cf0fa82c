package dev.ordinal.engine.commit;

import com.google.common.base.Suppliers;
import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multisets;
import dev.ordinal.client.Alternative;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.catalog.TaskEnds;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.Backfill;
import dev.ordinal.manager.reservation.Reservation;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.reservation.Slot;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the launches of an item from using what others have reserved.
 *
 * @param used the reservations that the item deletes
 */
record ReservationGuards(Catalog seen, List<Reservation> used) {
  /**
   * Adds the guards to an alternative. Guards do not see the operations of their own group, so they
   * cover all its tasks on an instance together.
   *
   * @param tasks the place that the alternative gives each of the launches
   */
  Alternative addedTo(Alternative alternative, List<Launch> launches, List<Task> tasks) {
    List<Guard> guards = new ArrayList<>(alternative.guards());
    Map<String, List<Slot>> slots = new LinkedHashMap<>();
    for (int index = 0; index < tasks.size(); index++) {
      Task task = tasks.get(index);
      Need need = launches.get(index).need();
      Slot slot = Slot.of(task.instanceId(), need, need.gpus() == 0 ? List.of() : task.gpuIds());
      slots.computeIfAbsent(slot.instance(), _ -> new ArrayList<>()).add(slot);
    }
    if (!tasks.isEmpty()) {
      String cluster = tasks.getFirst().clusterName();
      Supplier<Respected> respected = Suppliers.memoize(() -> respected(cluster, tasks));
      slots.forEach((instance, wanted) -> guard(cluster, instance, wanted, respected, guards));
    }
    return new Alternative(guards, alternative.operations());
  }

  /** Holds the reservations as they bind the tasks, which may backfill. */
  private record Respected(Backfill backfill, Reservations reservations) {}

  private Respected respected(String cluster, List<Task> tasks) {
    long end = tasks.stream().mapToLong(task -> TaskEnds.millis(seen, task)).max().orElseThrow();
    Backfill backfill = TaskEnds.backfill(seen, cluster, ReservationRows.in(seen, cluster));
    return new Respected(backfill, backfill.against(end, owner()));
  }

  private @Nullable String owner() {
    return used.isEmpty() ? null : used.getFirst().owner();
  }

  private void guard(
      String cluster,
      String id,
      List<Slot> wanted,
      Supplier<Respected> respected,
      List<Guard> guards) {
    Key stamp = Keys.RESERVED.key(cluster, id);
    Optional<Row> row = seen.view().get(stamp);
    if (row.isEmpty()) {
      guards.add(Guard.absent(stamp));
      return;
    }
    guards.add(
        row.get().content() instanceof Value value
            ? Guard.valueEquals(stamp, value)
            : Guard.exists(stamp));
    Reservations all = ReservationRows.in(seen, cluster);
    Instance instance = ReservationRows.unreserved(seen, cluster, id).orElse(null);
    if (instance == null || all.on(id).isEmpty()) {
      return;
    }
    List<Slot> own = used.stream().flatMap(each -> each.slotsOn(id).stream()).toList();
    if (Multisets.containsOccurrences(HashMultiset.create(own), HashMultiset.create(wanted))) {
      return; // All other launches leave these slots.
    }
    Free left =
        respected.get().reservations.leftFor(instance, each -> each.owner().equals(owner())).free();
    // The capacity of a task that has ended is in the counters, and must not count twice.
    respected
        .get()
        .backfill
        .countedOn(id)
        .forEach(each -> guards.add(Guard.exists(Keys.PLACED.key(cluster, id, each.id()))));
    keepWithin(left, cluster, instance, wanted, new Floors(guards, Guard.absent(stamp)));
  }

  private void keepWithin(
      Free left, String cluster, Instance instance, List<Slot> wanted, Floors floors) {
    String id = instance.id();
    Free free = instance.free();
    floors.keep(
        Keys.freeCpu(cluster, id),
        wanted.stream().mapToLong(Slot::cpu).sum(),
        free.cpu(),
        left.cpu());
    floors.keep(
        Keys.freeMemory(cluster, id),
        wanted.stream().mapToLong(Slot::memory).sum(),
        free.memory(),
        left.memory());
    for (int index = 0; index < free.devices().size(); index++) {
      Gpu gpu = free.devices().get(index);
      long milli =
          wanted.stream()
              .filter(slot -> slot.gpus().contains(gpu.id()))
              .mapToLong(Slot::gpuMilli)
              .sum();
      // An unused GPU may have no counter. Rivals conflict on its row then.
      floors.keep(
          gpu.isUnused() && seen.view().get(Keys.gpu(cluster, id, gpu.id())).isEmpty()
              ? null
              : Keys.gpu(cluster, id, gpu.id()),
          milli,
          gpu.freeMilli(),
          left.devices().get(index).freeMilli());
    }
    if (wanted.stream().anyMatch(slot -> !Collections.disjoint(slot.ports(), left.takenPorts()))) {
      floors.guards().add(floors.never());
    }
  }

  /** Collects the guards of counters. The guard {@code never} always fails. */
  private record Floors(List<Guard> guards, Guard never) {
    /** Lets the launches use only {@code left} of the {@code free} amount. */
    void keep(@Nullable Key counter, long wanted, long free, long left) {
      if (wanted > left) {
        guards.add(never);
      } else if (counter != null && wanted > 0 && left < free) {
        guards.add(Guard.counterAtLeast(counter, wanted + free - left));
      }
    }
  }
}
