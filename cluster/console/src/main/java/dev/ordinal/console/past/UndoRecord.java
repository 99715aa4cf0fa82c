package dev.ordinal.console.past;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import dev.ordinal.client.Change;
import dev.ordinal.client.Key;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.TaskSummarizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * What one transaction replaced.
 *
 * @param instances an empty value: the instance did not exist
 * @param versions {@link OrderId#NONE}: the key did not exist
 * @param bytes an estimate of the heap that it takes in an {@link UndoLog}, and that its deleted
 *     keys take in {@link KeyLifetimes}
 */
record UndoRecord<T>(
    long order,
    Map<Keys.InstanceName, Optional<InstanceVersion>> instances,
    List<ReplacedTasks.Version<T>> tasks,
    Map<Key, OrderId> versions,
    long bytes) {
  private static final int RECORD_BYTES = 200;
  private static final int TASK_BYTES = 200;
  private static final int VERSION_BYTES = 250;
  private static final int DELETED_KEY_BYTES = 130;
  private static final int INSTANCE_BYTES = 450;
  private static final int BYTES_A_PLACED_TASK = 12;
  private static final int BYTES_A_PORT = 30;

  /** A parsed record of an instance takes this many times the size of its JSON. */
  private static final int PARSED_FACTOR = 4;

  private static final Interner<Keys.InstanceName> INSTANCES = Interners.newWeakInterner();
  private static final Interner<String> CLUSTERS = Interners.newWeakInterner();

  /**
   * Describes the transaction with these changes.
   *
   * @param before has the instances before it
   * @param replaced finds the rows before it, as far as they are {@linkplain UndoKind#needsRow
   *     needed}
   */
  static <T> UndoRecord<T> of(
      long order,
      List<Change> changes,
      Catalog before,
      Function<Key, Optional<Row>> replaced,
      TaskSummarizer<T> summarizer) {
    Map<Keys.InstanceName, Optional<InstanceVersion>> instances = new HashMap<>();
    List<ReplacedTasks.Version<T>> tasks = new ArrayList<>();
    Map<Key, OrderId> versions = new HashMap<>();
    long bytes = RECORD_BYTES;
    for (Change change : changes) {
      Key key = change.key();
      long since = change.priorOrder().value();
      bytes += change.isDeletion() ? DELETED_KEY_BYTES + key.toBytes().length : 0;
      switch (UndoKind.of(key)) {
        case INSTANCE -> {
          instances.computeIfAbsent(instance(key), name -> InstanceVersion.find(before, name));
          bytes +=
              Keys.INSTANCES.has(key) ? replaced.apply(key).map(UndoRecord::bytes).orElse(0) : 0;
        }
        case TASK ->
            replaced
                .apply(key)
                .flatMap(row -> summarizer.of(row, before))
                .ifPresent(task ->
                    tasks.add(new ReplacedTasks.Version<>(cluster(key), since, order, task)));
        case VERSION -> {
          versions.put(key, change.priorOrder());
          bytes += VERSION_BYTES + key.toBytes().length;
        }
        case NOTHING -> {}
      }
    }
    bytes += (long) TASK_BYTES * tasks.size();
    for (Optional<InstanceVersion> instance : instances.values()) {
      bytes += INSTANCE_BYTES + instance.map(known -> bytes(known.state())).orElse(0);
    }
    return new UndoRecord<>(
        order, Map.copyOf(instances), List.copyOf(tasks), Map.copyOf(versions), bytes);
  }

  private static String cluster(Key key) {
    return CLUSTERS.intern(Keys.parts(key).get(2));
  }

  private static Keys.InstanceName instance(Key key) {
    List<String> parts = Keys.parts(key);
    return INSTANCES.intern(new Keys.InstanceName(parts.get(2), parts.get(3)));
  }

  private static int bytes(Row instance) {
    return instance.content() instanceof Value value ? PARSED_FACTOR * value.size() : 0;
  }

  private static int bytes(InstanceState state) {
    return BYTES_A_PLACED_TASK * state.tasks().size()
        + BYTES_A_PORT * state.free().takenPorts().size();
  }

  /** Whether the index keeps nothing for it. */
  boolean isEmpty() {
    return bytes == RECORD_BYTES;
  }
}
