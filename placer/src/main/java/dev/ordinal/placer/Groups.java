package dev.ordinal.placer;

import dev.ordinal.journal.pool.Amounts;
import dev.ordinal.journal.record.Allocation;
import dev.ordinal.journal.transaction.Alternative;
import dev.ordinal.journal.transaction.Demand;
import dev.ordinal.journal.transaction.Group;
import dev.ordinal.journal.transaction.Guard;
import dev.ordinal.journal.transaction.Key;
import dev.ordinal.journal.transaction.Operation;
import dev.ordinal.journal.transaction.Tenure;
import dev.ordinal.journal.transaction.Value;
import dev.ordinal.placer.fit.Machine;
import dev.ordinal.placer.fit.Pick;
import dev.ordinal.placer.queue.Claim;
import dev.ordinal.placer.queue.Plan;
import dev.ordinal.placer.request.Task;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Turns what was planned for a call into one group of a transaction. */
final class Groups {
  private Groups() {}

  /** Ends the reservation, creates the rows, and then performs the further writes. */
  static Group of(Plan.Placing placing) {
    List<Guard> guards = new ArrayList<>(2);
    List<Operation> operations = new ArrayList<>(2);
    Claim claim = placing.claim();
    if (claim != null) {
      existing(claim).forEach(row -> operations.add(new Operation.Delete(row, true)));
    }
    List<Task> tasks = placing.request().tasks();
    for (int i = 0; i < tasks.size(); i++) {
      Task task = tasks.get(i);
      Machine machine = placing.fit().seats().get(i).machine();
      Key row = task.keyOn(machine);
      List<Demand> demands = new ArrayList<>(2);
      for (Pick pick : placing.fit().picks(i)) {
        Demand.Kind kind = pick.isName() ? Demand.Kind.EXCLUSIVE : Demand.Kind.ORDINARY;
        demands.add(new Demand(pick.size().amounts(), List.of(pick.key()), kind, 1));
      }
      guards.add(new Guard.Absent(task.key()));
      if (task.row().prefix() != null) {
        guards.add(new Guard.Absent(row));
        demands.add(new Demand(Amounts.NONE, List.of(task.key()), Demand.Kind.EXCLUSIVE, 1));
      }
      operations.add(
          new Operation.Put(row, task.valueOn(machine), true, task.row().tenure(), demands));
    }
    for (Task task : tasks) {
      guards.addAll(task.writes().guards());
      operations.addAll(task.writes().operations());
    }
    return group(guards, operations);
  }

  /** The keys that a placement creates. */
  static List<Key> newKeys(Plan.Placing placing) {
    List<Task> tasks = placing.request().tasks();
    return IntStream.range(0, tasks.size())
        .boxed()
        .flatMap(i ->
            Stream.of(
                tasks.get(i).key(), tasks.get(i).keyOn(placing.fit().seats().get(i).machine())))
        .toList();
  }

  /** Replaces the rows of a reservation, unless somebody else has written them. */
  static Group of(Plan.Reclaim change) {
    List<Guard> guards = new ArrayList<>();
    List<Operation> operations = new ArrayList<>();
    Value mark = change.call().mark();
    Claim before = change.before();
    Set<Key> own = new LinkedHashSet<>(before == null ? List.of() : existing(before));
    for (Key row : own) {
      guards.add(new Guard.ValueEquals(row, mark));
      operations.add(new Operation.Delete(row, true));
    }
    Claim after = change.after();
    for (Claim.Part part : after == null ? List.<Claim.Part>of() : after.parts()) {
      if (!own.contains(part.row())) {
        guards.add(new Guard.Absent(part.row()));
      }
      List<Demand> demands = part.allocations().stream().map(Groups::demand).toList();
      operations.add(
          new Operation.Put(part.row(), mark, true, new Tenure.Leased(part.lease()), demands));
    }
    return group(guards, operations);
  }

  private static List<Key> existing(Claim claim) {
    return claim.parts().stream().filter(part -> part.lease() != 0).map(Claim.Part::row).toList();
  }

  private static Demand demand(Allocation allocation) {
    Demand.Kind kind =
        allocation.kind() == Allocation.Kind.NAME ? Demand.Kind.EXCLUSIVE : Demand.Kind.RESERVING;
    return new Demand(allocation.amounts(), List.of(allocation.pool()), kind, 1);
  }

  private static Group group(List<Guard> guards, List<Operation> operations) {
    return new Group(List.of(), List.of(), List.of(), List.of(new Alternative(guards, operations)));
  }
}
