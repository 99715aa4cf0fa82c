package dev.ordinal.console.past;

import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.manager.catalog.Keys;
import java.util.List;
import java.util.Optional;
import org.pcollections.TreePMap;

/**
 * What all transactions after the order ID {@code oldest} replaced. It is immutable, and indexed so
 * that a read need not undo them one by one.
 *
 * @param records by order ID; none is empty
 * @param bytes an estimate of the heap that it takes
 */
record UndoLog<T>(
    long oldest,
    TreePMap<Long, UndoRecord<T>> records,
    VersionChains<Keys.InstanceName, Optional<InstanceVersion>> instances,
    ReplacedTasks<T> tasks,
    VersionChains<Key, OrderId> versions,
    long bytes) {

  static <T> UndoLog<T> startingAt(long order) {
    return new UndoLog<T>(
        order,
        TreePMap.empty(),
        VersionChains.empty(),
        ReplacedTasks.empty(),
        VersionChains.empty(),
        0);
  }

  /** Adds the next transaction. */
  UndoLog<T> with(UndoRecord<T> record) {
    if (record.isEmpty()) {
      return this;
    }
    Long order = record.order();
    return new UndoLog<>(
        oldest,
        records.plus(order, record),
        instances.with(order, record.instances()),
        tasks.with(order, record.tasks()),
        versions.with(order, record.versions()),
        bytes + record.bytes());
  }

  /** Adds the transactions after {@code order} through {@link #oldest}, given the newest first. */
  UndoLog<T> backTo(long order, List<UndoRecord<T>> earlier) {
    UndoLog<T> log = withOldest(order);
    for (UndoRecord<T> record : earlier) {
      log = log.with(record);
    }
    return log;
  }

  /** Drops the moments before {@code order}, but stops when it has freed over {@code stepBytes}. */
  UndoLog<T> since(long order, long stepBytes) {
    UndoLog<T> log = this;
    while (log.records.floorKey(order) != null) {
      if (bytes - log.bytes > stepBytes) {
        return log;
      }
      log = log.withoutFirst();
    }
    return log.withOldest(Math.max(oldest, order));
  }

  /** Drops the oldest moments until the rest fits. */
  UndoLog<T> within(long bytesMax) {
    UndoLog<T> log = this;
    while (log.bytes > bytesMax) {
      log = log.withoutFirst();
    }
    return log;
  }

  private UndoLog<T> withOldest(long order) {
    return new UndoLog<>(order, records, instances, tasks, versions, bytes);
  }

  private UndoLog<T> withoutFirst() {
    UndoRecord<T> first = records.firstEntry().getValue();
    return new UndoLog<>(
        first.order(),
        records.minusFirstEntry(),
        instances.without(first.order(), first.instances().keySet()),
        tasks.since(first.order()),
        versions.without(first.order(), first.versions().keySet()),
        bytes - first.bytes());
  }
}
