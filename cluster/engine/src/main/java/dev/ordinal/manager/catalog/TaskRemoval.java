package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.UnplacedTask;
import dev.ordinal.manager.usage.UsageLedger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes stopped tasks out of the task table, and adds them to the sums of use in the same
 * transaction.
 */
@Internal
public record TaskRemoval(DirectStore store) {
  private static final Logger LOG = LoggerFactory.getLogger(TaskRemoval.class);

  /** These three keep a transaction within its limits. */
  private static final int TASKS_MAX = 400;

  private static final int BYTES_MAX = 1 << 20;
  private static final int SUMS_MAX = 500;

  private enum Mode {
    ARCHIVE,
    DELETE,
    DELETE_UNCOUNTED
  }

  /** Moves the tasks and their tags to the archive. */
  public void archive(List<EndedTask> tasks) {
    remove(tasks, Mode.ARCHIVE);
  }

  /** A full store takes no sums. The tasks must go all the same, because that is its way back. */
  public void delete(List<EndedTask> tasks) {
    try {
      remove(tasks, Mode.DELETE);
    } catch (EcsException failure) {
      if (!StoreErrors.isFull(failure)) {
        throw failure;
      }
      LOG.atWarn()
          .addKeyValue("tasks", tasks.size())
          .log("the store is full; deleting expired tasks without adding them to the sums of use");
      remove(tasks, Mode.DELETE_UNCOUNTED);
    }
  }

  private void remove(List<EndedTask> tasks, Mode mode) {
    Predicate<EndedTask> needsReceipt =
        mode == Mode.DELETE_UNCOUNTED ? _ -> false : Receipts.due(store, tasks);
    Map<String, List<EndedTask>> byCluster =
        tasks.stream()
            .sorted(Comparator.comparingLong(EndedTask::endMillis))
            .collect(Collectors.groupingBy(EndedTask::cluster, TreeMap::new, Collectors.toList()));
    for (List<EndedTask> all : byCluster.values()) {
      for (int done = 0; done < all.size(); ) {
        List<EndedTask> some = all.subList(done, Math.min(all.size(), done + TASKS_MAX));
        done += store.change(draft -> removeFirst(draft, some, mode, needsReceipt));
      }
    }
  }

  /**
   * Returns how many of the tasks it has dealt with. It skips those that are gone or have changed.
   */
  private static int removeFirst(
      Draft draft, List<EndedTask> tasks, Mode mode, Predicate<EndedTask> needsReceipt) {
    Map<Key, Row> stored =
        draft
            .view()
            .getAll(
                tasks.stream()
                    .flatMap(
                        task -> Stream.of(task.key(), task.tagsKey(), ArchiveKeys.of(task.key())))
                    .toList());
    UsageLedger usage = new UsageLedger(draft.documents().now(), UsageLedger.DAYS_MAX);
    Map<Key, Value> moved = new LinkedHashMap<>();
    List<EndedTask> removed = new ArrayList<>();
    Set<String> definitions = new TreeSet<>();
    long bytes = 0;
    int done = 0;
    while (done < tasks.size() && bytes < BYTES_MAX && usage.sums().size() < SUMS_MAX) {
      EndedTask task = tasks.get(done++);
      Row row = stored.get(task.key());
      Row archived = stored.get(ArchiveKeys.of(task.key()));
      if (row == null || !EndedTask.of(draft, row).equals(Optional.of(task))) {
        continue;
      }
      if (archived != null && isSameAttempt(draft, task, row, archived)) {
        draft.writes().delete(row.key()); // An import or a revert has brought it back.
      } else {
        Optional<Task> whole = read(draft, task, row);
        whole.filter(Task::isPlaced).ifPresent(placed -> UsageRows.count(draft, placed, usage));
        whole.map(Task::taskDefinitionArn).ifPresent(definitions::add);
        removed.add(task);
        bytes +=
            take(draft, row, moved)
                + take(draft, task.isPlaced() ? stored.get(task.tagsKey()) : null, moved);
      }
    }
    if (mode != Mode.DELETE_UNCOUNTED) {
      UsageRows.add(draft, tasks.getFirst().cluster(), usage);
    }
    List<EndedTask> receipts = removed.stream().filter(needsReceipt).toList();
    boolean archives = mode == Mode.ARCHIVE && !removed.isEmpty();
    if (archives || !receipts.isEmpty()) {
      Bundle.createCounters(
          draft,
          Stream.concat(
              Stream.of(ArchiveKeys.taskCount(tasks.getFirst().cluster())),
              receipts.stream().map(_ -> Receipts.COUNTER)));
    }
    if (archives) {
      bundle(draft, removed, definitions, moved);
    }
    if (!receipts.isEmpty()) {
      Receipts.write(draft, receipts, bundleName(draft, receipts.getLast()));
    }
    return done;
  }

  /** A task that came back as a running one has ended anew, but keeps its time of creation. */
  private static boolean isSameAttempt(Draft draft, EndedTask task, Row row, Row archived) {
    return read(draft, task, row)
        .map(Task::createdAt)
        .equals(read(draft, task, archived).map(Task::createdAt));
  }

  private static Optional<Task> read(Draft draft, EndedTask task, Row row) {
    return task.isPlaced()
        ? draft.documents().tryRead(row, Task.class)
        : draft.documents().tryRead(row, UnplacedTask.class).map(UnplacedTask::task);
  }

  /** Deletes a row, notes it under its key in the archive, and returns its size. */
  private static int take(Draft draft, @Nullable Row row, Map<Key, Value> moved) {
    if (row == null || !(row.content() instanceof Value value)) {
      return 0;
    }
    draft.writes().delete(row.key());
    moved.put(ArchiveKeys.of(row.key()), value);
    return value.size();
  }

  private static void bundle(
      Draft draft, List<EndedTask> tasks, Set<String> definitions, Map<Key, Value> rows) {
    EndedTask last = tasks.getLast();
    String name = bundleName(draft, last);
    Map<Key, List<String>> index = new TreeMap<>();
    for (EndedTask task : tasks.reversed()) {
      // A group lists only placed tasks, as it does in memory.
      for (String group :
          task.isPlaced()
              ? Arrays.asList(null, task.group())
              : Collections.<String>singletonList(null)) {
        index
            .computeIfAbsent(
                ArchiveKeys.index(last.cluster(), group, last.endMillis(), name),
                _ -> new ArrayList<>())
            .add(task.id());
      }
    }
    index.forEach((key, ids) -> rows.put(key, Documents.write(new ArchiveIndex.Ids(ids))));
    definitions.forEach(each -> rows.put(ArchiveKeys.definitionUse(each, name), Value.of("")));
    Key counter = ArchiveKeys.taskCount(last.cluster());

    Bundle.write(draft, Bundle.Kind.TASKS.key(last.endMillis(), name), rows, counter, tasks.size());
  }

  private static String bundleName(Draft draft, EndedTask last) {
    return last.cluster() + "." + draft.order() + "." + last.id();
  }
}
