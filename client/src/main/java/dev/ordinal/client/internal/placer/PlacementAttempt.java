package dev.ordinal.client.internal.placer;

import dev.ordinal.client.Alternative;
import dev.ordinal.client.Demand;
import dev.ordinal.client.Group;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Lease;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Placer;
import dev.ordinal.client.Tenure;
import dev.ordinal.client.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One group of a {@link Placer}'s transaction.
 *
 * @param candidates for each task of the call
 */
record PlacementAttempt(PlacementCall call, Purpose purpose, List<List<Key>> candidates) {
  enum Purpose {
    /** Places the tasks on machines that have free capacity, and ends any reservation. */
    PLACE,
    RESERVE,
    /** Places the tasks on the machines that they have reserved. */
    CONFIRM
  }

  /** {@code lease} is that of the reservation, if the call has or makes one. */
  Group group(@Nullable Lease lease) {
    Group.Builder group = Group.builder();
    for (Task task : call.tasks()) {
      group.require(Guard.absent(task.key()));
      task.guards().forEach(group::require);
    }
    if (purpose == Purpose.RESERVE) {
      call.tasks().forEach(task -> group.require(Guard.absent(call.reservationOf(task))));
    }
    if (call.tasks().size() == 1 && call.tasks().get(0).hasLocalDemands()) {
      candidates.get(0).forEach(one -> group.alternative(on(List.of(List.of(one)), lease)));
    } else {
      group.alternative(on(candidates, lease));
    }
    return group.build();
  }

  private Alternative on(List<List<Key>> machines, @Nullable Lease lease) {
    List<Operation> operations = new ArrayList<>();
    if (call.hasReservation()) {
      call.tasks().forEach(task -> operations.add(Operation.delete(call.reservationOf(task))));
    }
    for (int i = 0; i < machines.size(); i++) {
      Task task = call.tasks().get(i);
      Demand demand = Demand.of(task.size(), machines.get(i));
      operations.add(
          purpose == Purpose.RESERVE && lease != null
              ? Operation.allocate(
                  call.reservationOf(task),
                  Value.of(""),
                  Tenure.leased(lease),
                  task.demands(demand.reserving()))
              : Operation.allocate(task.key(), task.value(), task.tenure(), task.demands(demand)));
    }
    if (purpose != Purpose.RESERVE) {
      call.tasks().forEach(task -> operations.addAll(task.writes()));
    }
    return new Alternative(List.of(), operations);
  }

  /** Each task's first candidate. */
  List<Key> firstChoices() {
    return candidates.stream().map(machines -> machines.get(0)).toList();
  }

  /** The bytes of the values that it writes, roughly. */
  long valueBytes() {
    return call.tasks().stream().mapToLong(task -> task.value().size()).sum();
  }
}
