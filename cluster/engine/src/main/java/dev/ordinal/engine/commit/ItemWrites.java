package dev.ordinal.engine.commit;

import dev.ordinal.client.Alternative;
import dev.ordinal.client.Group;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.engine.quota.QuotaGuards;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.GroupView;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.Premises;
import dev.ordinal.manager.catalog.TransactionSize;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.reservation.Reservation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the reads and writes of one work item: its launches and its row changes.
 *
 * <p>They form one group if possible. The store accepts or refuses a group apart from the rest of
 * its transaction. A group has only one list of alternatives. So several tasks with alternatives
 * have a group each, and need a transaction that commits all groups or none.
 *
 * <p>Every read names the order ID of its catalog, so items of different catalogs can share a
 * transaction.
 */
public final class ItemWrites {
  private final Catalog seen;
  private final List<Launch> launches;
  private final ReservationGuards reserved;
  private final List<Part> parts = new ArrayList<>();
  private final RowSet read = new RowSet();
  private final RowSet written = new RowSet();
  private TransactionSize size = TransactionSize.ZERO;

  /**
   * A part is one group with its launches.
   *
   * @param tasks the tasks that each alternative starts
   */
  record Part(Group group, List<Launch> launches, List<List<Task>> tasks) {}

  private ItemWrites(Catalog seen, List<Launch> launches, List<Reservation> used) {
    this.reserved = new ReservationGuards(seen, used);
    this.seen = seen;
    this.launches = List.copyOf(launches);
  }

  /** Encodes an item that only reads. */
  public static ItemWrites of(Premises premises) {
    return of(premises, List.of(), null);
  }

  /**
   * Encodes an item. It leaves out further instances if the item would be too large with them.
   *
   * @param changes writes other rows, before the launches. It gets the task of each alternative, or
   *     the first places if there are several tasks
   */
  public static ItemWrites of(
      Premises premises, List<Launch> launches, @Nullable BiConsumer<Draft, List<Task>> changes) {
    return of(premises, launches, changes, List.of());
  }

  /**
   * Encodes an item whose tasks may use the {@code used} reservations. {@code changes} must delete
   * them.
   */
  public static ItemWrites of(
      Premises premises,
      List<Launch> launches,
      @Nullable BiConsumer<Draft, List<Task>> changes,
      List<Reservation> used) {
    ItemWrites writes = new ItemWrites(premises.unrecorded(), launches, used);
    writes.encode(premises.group(), changes);
    return writes.size.isAllowed() || launches.stream().allMatch(each -> each.places().size() == 1)
        ? writes
        : of(premises, launches.stream().map(Launch::onFirst).toList(), changes, used);
  }

  private void encode(Group premises, @Nullable BiConsumer<Draft, List<Task>> changes) {
    List<Part> each = new ArrayList<>();
    for (Launch launch : launches) {
      each.add(
          new Part(
              new LaunchWrites(seen, launch).group(),
              List.of(launch),
              launch.places().stream().map(List::of).toList()));
      Key key = Keys.TASKS.key(launch.task().clusterName(), launch.task().id());
      read.add(key);
      written.add(key);
    }
    if (each.size() == 1) {
      add(withOwnRows(each.getFirst(), premises, changes));
    } else if (each.stream().allMatch(part -> part.tasks().size() == 1)) {
      add(withOwnRows(merged(each), premises, changes));
    } else {
      List<Task> tasks = launches.stream().map(Launch::task).toList();
      add(
          withOwnRows(
              merged(List.of()),
              premises,
              changes == null ? null : (draft, _) -> changes.accept(draft, tasks)));
      each.forEach(part -> add(guarded(part)));
    }
  }

  private Part guarded(Part part) {
    Group.Builder group = Group.builder();
    copyConditions(part.group(), group);
    for (int index = 0; index < part.tasks().size(); index++) {
      group.alternative(guarded(part, index));
    }
    return new Part(group.build(), part.launches(), part.tasks());
  }

  private Alternative guarded(Part part, int index) {
    return reserved.addedTo(
        part.group().alternatives().get(index), part.launches(), part.tasks().get(index));
  }

  private void add(Part part) {
    parts.add(part);
    size = size.plus(TransactionSize.of(part.group()));
  }

  /** Joins parts that have one alternative each. */
  private static Part merged(List<Part> parts) {
    Group.Builder group = Group.builder();
    List<Launch> launches = new ArrayList<>();
    for (Part part : parts) {
      copyConditions(part.group(), group);
      Alternative only = part.group().alternatives().getFirst();
      only.guards().forEach(group::require);
      only.operations().forEach(group::operation);
      launches.addAll(part.launches());
    }
    return new Part(group.build(), launches, List.of(launches.stream().map(Launch::task).toList()));
  }

  private static void copyConditions(Group from, Group.Builder to) {
    from.readKeys().forEach(to::read);
    from.readRanges().forEach(to::read);
    from.guards().forEach(to::require);
  }

  private Part withOwnRows(
      Part part, Group premises, @Nullable BiConsumer<Draft, List<Task>> changes) {
    Group.Builder group = Group.builder();
    copyConditions(part.group(), group);
    List<Operation> charges = QuotaGuards.admit(seen, launches, group);
    RowSet own = new RowSet();
    noteReads(premises, own);
    for (int index = 0; index < part.tasks().size(); index++) {
      Alternative launch = addedTo(guarded(part, index), charges);
      if (changes == null) {
        group.alternative(launch);
      } else {
        GroupView view = new GroupView(seen.view());
        changes.accept(new Draft(view, seen.documents()), part.tasks().get(index));
        group.alternative(joined(view.group(), launch, own));
      }
    }
    own.readAt(seen.view().order(), group);
    read.addAll(own);
    return new Part(group.build(), part.launches(), part.tasks());
  }

  /** A write that counts as read becomes a blind write and a read, which can name its order ID. */
  private Alternative joined(Group changes, Alternative launch, RowSet reads) {
    noteReads(changes, reads);
    List<Operation> operations = new ArrayList<>();
    for (Operation operation : changes.alternatives().getFirst().operations()) {
      Operation blind = operation.asBlind();
      operations.add(blind);
      written.add(operation);
      if (!blind.equals(operation)) {
        reads.add(operation);
      }
    }
    operations.addAll(launch.operations());
    List<Guard> guards = new ArrayList<>(changes.guards());
    guards.addAll(launch.guards());
    return new Alternative(guards, operations);
  }

  private static void noteReads(Group group, RowSet reads) {
    group.readKeys().forEach(each -> reads.add(each.key()));
    group.readRanges().forEach(each -> reads.add(each.range()));
  }

  public boolean fitsIntoTransaction() {
    return size.isAllowed();
  }

  public List<Launch> launches() {
    return launches;
  }

  Catalog seen() {
    return seen;
  }

  List<Part> parts() {
    return parts;
  }

  /** Returns the records of its tasks, and the rows that its premises and changes depend on. */
  RowSet read() {
    return read;
  }

  /** Returns the records of its tasks, and the rows that its changes write. */
  RowSet written() {
    return written;
  }

  TransactionSize size() {
    return size;
  }

  private static Alternative addedTo(Alternative launch, List<Operation> charges) {
    if (charges.isEmpty()) {
      return launch;
    }
    List<Operation> operations = new ArrayList<>(launch.operations());
    operations.addAll(charges);
    return new Alternative(launch.guards(), operations);
  }
}
