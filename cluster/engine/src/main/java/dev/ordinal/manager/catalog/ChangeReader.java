package dev.ordinal.manager.catalog;

import com.google.common.base.Suppliers;
import dev.ordinal.client.Change;
import dev.ordinal.client.JournalRecord;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.OrdinalException;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.client.Subscription;
import dev.ordinal.manager.catalog.Keys.InstanceName;
import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.ServiceChange;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.UnplacedTask;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Turns the records of the journal into changes of clusters. It leaves out unreadable rows of tasks
 * and services. Any other failure ends it, so that no record is skipped.
 */
final class ChangeReader implements Subscription.Handler {
  private final Function<OrderId, ReadView> snapshots;
  private final Documents documents;
  private final TransitionFollower follower;
  private boolean ended;

  /**
   * Creates a reader for one subscription.
   *
   * @param snapshots returns all rows as of an order ID
   */
  ChangeReader(
      Function<OrderId, ReadView> snapshots, Documents documents, TransitionFollower follower) {
    this.snapshots = snapshots;
    this.documents = documents;
    this.follower = follower;
  }

  @Override
  public void accept(JournalRecord record) {
    if (ended) {
      return;
    }
    try {
      long order = record.order().value();
      follower.committed(
          new Transition(
              read(record),
              record.changes().stream()
                  .filter(change -> !change.isDeletion())
                  .map(Change::key)
                  .toList(),
              at(order - 1),
              at(order)));
    } catch (RuntimeException failure) {
      end(failure);
    }
  }

  private Supplier<Catalog> at(long order) {
    return Suppliers.memoize(
        () -> new Catalog(new CachedView(snapshots.apply(OrderId.of(order))), documents));
  }

  private Changed read(JournalRecord record) {
    List<Task> tasks = new ArrayList<>();
    List<Task> unplaced = new ArrayList<>();
    SortedSet<InstanceName> names = Keys.instancesOf(record.changes().stream().map(Change::key));
    for (Change change : record.changes()) {
      Row row = change.row();
      if (row != null && Keys.isTask(change.key())) {
        documents.tryRead(row, Task.class).ifPresent(tasks::add);
      } else if (row != null && UnplacedRows.has(change.key())) {
        documents.tryRead(row, UnplacedTask.class).ifPresent(found -> unplaced.add(found.task()));
      }
    }
    return new Changed(
        record.order().value(), tasks, instances(record, names), services(record), unplaced);
  }

  /** Compares two snapshots, so every reader derives the same changes from a record. */
  private List<ServiceChange> services(JournalRecord record) {
    List<List<String>> names =
        record.changes().stream()
            .filter(change -> !change.isDeletion())
            .map(Change::key)
            .filter(ServiceRecords::has)
            .map(key -> Keys.parts(key).stream().skip(2).toList())
            .filter(name -> name.size() == 2)
            .distinct()
            .toList();
    if (names.isEmpty()) {
      return List.of();
    }
    Catalog before =
        new Catalog(snapshots.apply(OrderId.of(record.order().value() - 1)), documents);
    Catalog after = new Catalog(snapshots.apply(record.order()), documents);
    List<ServiceChange> changes = new ArrayList<>();
    for (List<String> name : names) {
      ManagedService old = service(before, name).orElse(null);
      service(after, name).ifPresent(service -> changes.add(new ServiceChange(old, service)));
    }
    return Collections.unmodifiableList(changes);
  }

  private static Optional<ManagedService> service(Catalog seen, List<String> name) {
    try {
      return ServiceRecords.find(seen, name.getFirst(), name.getLast());
    } catch (UnreadableRowException details) {
      return Optional.empty();
    }
  }

  private List<InstanceState> instances(JournalRecord record, SortedSet<InstanceName> names) {
    if (names.isEmpty()) {
      return List.of();
    }
    Catalog then = new Catalog(snapshots.apply(record.order()), documents);
    return names.stream()
        .flatMap(name -> then.instanceState(name.cluster(), name.instance()).stream())
        .map(state -> state.changedAt(record.order().value()))
        .toList();
  }

  @Override
  public void onProgress(OrderId order) {
    if (!ended) {
      follower.passed(order.value());
    }
  }

  @Override
  public void onEnd(OrdinalException cause) {
    end(cause);
  }

  private void end(RuntimeException why) {
    if (!ended) {
      ended = true;
      follower.ended(why);
    }
  }
}
