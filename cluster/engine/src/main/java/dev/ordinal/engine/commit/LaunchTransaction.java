package dev.ordinal.engine.commit;

import com.google.common.collect.Lists;
import dev.ordinal.client.Alternative;
import dev.ordinal.client.Group;
import dev.ordinal.client.GroupOutcome;
import dev.ordinal.client.Mode;
import dev.ordinal.client.Operation;
import dev.ordinal.client.Outcome;
import dev.ordinal.client.Policy;
import dev.ordinal.client.Refusal;
import dev.ordinal.client.RefusalReason;
import dev.ordinal.client.Transaction;
import dev.ordinal.manager.catalog.ArchiveKeys;
import dev.ordinal.manager.catalog.Attribution;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.StoreErrors;
import dev.ordinal.manager.catalog.TransactionSize;
import dev.ordinal.manager.model.Task;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Collects the items of one transaction, and reads their results from its outcome. */
public final class LaunchTransaction {
  private final Mode mode;
  private final boolean allOrNone;
  private final List<ItemWrites> items = new ArrayList<>();
  private final List<ItemWrites.Part> parts = new ArrayList<>();
  private final List<Launch> launches = new ArrayList<>();
  private final RowSet written = new RowSet();
  private final Set<String> instanceArns = new HashSet<>();
  private TransactionSize size = TransactionSize.ZERO;

  /**
   * @param allOrNone whether one refused item refuses all
   */
  public LaunchTransaction(Mode mode, boolean allOrNone) {
    this.mode = mode;
    this.allOrNone = allOrNone;
  }

  /**
   * Returns whether the item can join. It must not exceed a limit, and its refusal must not refuse
   * other items.
   */
  public boolean hasRoomFor(ItemWrites item) {
    return items.isEmpty()
        || (size.plus(item.size()).isAllowed()
            && (allOrNone || (!isAtomic() && item.parts().size() == 1)));
  }

  private boolean isAtomic() {
    return allOrNone || parts.size() > items.size();
  }

  /** Adds an item, whose catalog must not be older than that of the first one. */
  public void add(ItemWrites item) {
    items.add(item);
    parts.addAll(item.parts());
    written.addAll(item.written());
    size = size.plus(item.size());
    for (Launch launch : item.launches()) {
      launches.add(launch);
      launch.places().forEach(task -> instanceArns.add(task.containerInstanceArn()));
    }
  }

  /**
   * Returns whether this transaction writes a row that the item read. The store would refuse the
   * item in a later transaction. In this one, it would not notice the conflict.
   */
  public boolean changesRowsOf(ItemWrites item) {
    return written.intersects(item.read());
  }

  /**
   * Returns whether this transaction may start a task on an instance whose tasks the item needs
   * unchanged.
   */
  public boolean changesTasksReadBy(ItemWrites item) {
    for (Launch launch : item.launches()) {
      if (launch.looksAtTasks()
          && launch.places().stream()
              .map(Task::containerInstanceArn)
              .anyMatch(instanceArns::contains)) {
        return true;
      }
    }
    return false;
  }

  public List<Launch> launches() {
    return Collections.unmodifiableList(launches);
  }

  List<ItemWrites.Part> parts() {
    return parts;
  }

  TransactionSize size() {
    return size;
  }

  /** Returns the oldest catalog that an item was planned on. */
  Catalog seen() {
    return items.getFirst().seen();
  }

  /** Builds the transaction for the store. It needs at least one item. */
  public Transaction build(Map<String, String> labels) {
    return build(labels, Optional.empty());
  }

  /** The same as a part of a request. Groups that commit together get one record. */
  Transaction build(Map<String, String> labels, Optional<Attribution> request) {
    Transaction.Builder transaction =
        Transaction.reading(seen().view().history(), seen().view().order())
            .mode(mode)
            .policy(isAtomic() ? Policy.all() : Policy.incremental());
    labels.forEach(transaction::label);
    request.ifPresent(each -> each.labels().forEach(transaction::label));
    List<Group> groups = parts.stream().map(ItemWrites.Part::group).toList();
    for (List<Group> together : Lists.partition(groups, isAtomic() ? groups.size() : 1)) {
      Group first = together.getFirst();
      transaction.group(
          request
              .flatMap(each -> each.recordOf(together))
              .map(record -> with(first, record))
              .orElse(first));
      together.subList(1, together.size()).forEach(transaction::group);
    }
    return transaction.build();
  }

  private static Group with(Group group, Operation more) {
    return new Group(
        group.readKeys(),
        group.readRanges(),
        group.guards(),
        group.alternatives().stream()
            .map(each ->
                new Alternative(
                    each.guards(),
                    Stream.concat(each.operations().stream(), Stream.of(more)).toList()))
            .toList());
  }

  /**
   * Returns the tasks of each item, on the instances that the store chose. A refused item has an
   * empty entry.
   */
  public List<Optional<List<Task>>> placed(Outcome outcome) {
    if (!(outcome instanceof Outcome.Committed committed)) {
      return Collections.nCopies(items.size(), Optional.empty());
    }
    Iterator<GroupOutcome> groups = committed.groups().iterator();
    List<Optional<List<Task>>> placed = new ArrayList<>();
    for (ItemWrites item : items) {
      List<Task> tasks = new ArrayList<>();
      boolean isAccepted = true;
      for (ItemWrites.Part part : item.parts()) {
        if (groups.next() instanceof GroupOutcome.Accepted(int alternative)) {
          tasks.addAll(part.tasks().get(alternative));
        } else {
          isAccepted = false;
        }
      }
      placed.add(isAccepted ? Optional.of(tasks) : Optional.empty());
    }
    return placed;
  }

  /** Returns the IDs that were refused because the archive has them. No catalog will show these. */
  public static Set<String> archivedIds(Outcome outcome) {
    List<GroupOutcome> groups =
        switch (outcome) {
          case Outcome.Committed committed -> committed.groups();
          case Outcome.Refused refused -> refused.groups();
          default -> List.of();
        };
    Set<String> ids = new HashSet<>();
    for (GroupOutcome group : groups) {
      if (group instanceof Refusal(RefusalReason.OnKey why, _)
          && why.key().startsWith(ArchiveKeys.ROOT)) {
        ids.add(Keys.last(why.key()));
      }
    }
    return ids;
  }

  /**
   * Returns the order ID from which a catalog shows the commit, or the cause of the refusal.
   *
   * @throws dev.ordinal.manager.model.EcsException if the store has not judged the transaction
   */
  public static long judgedAt(Outcome outcome) {
    return switch (outcome) {
      case Outcome.Committed committed -> committed.order().value();
      case Outcome.Refused refused -> refused.currentOrder().max(refused.beatenAt()).value();
      case Outcome.TooOld old -> old.currentOrder().value();
      case Outcome.OutOfRange beyond -> beyond.currentOrder().value();
      case Outcome.Invalid(String why) -> throw StoreErrors.refused(why);
      case Outcome.NotAccepted _, Outcome.Unknown _ ->
          throw StoreErrors.unavailable(outcome.toString());
    };
  }
}
