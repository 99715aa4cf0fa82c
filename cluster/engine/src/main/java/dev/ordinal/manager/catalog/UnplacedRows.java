package dev.ordinal.manager.catalog;

import com.google.common.collect.Iterators;
import com.google.common.collect.Maps;
import com.google.common.collect.Streams;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Row;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.UnplacedTask;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reads and writes the tasks that have no instance. They have shelves of their own, because each
 * row of the task table has an instance.
 *
 * <p>A waiting task leaves its shelf in one transaction, for the task table or for the shelf of
 * stopped tasks. If both tables have an ID, the task table counts.
 */
@Internal
public final class UnplacedRows {
  private static final Shelf<UnplacedTask> WAITING =
      new Shelf<>("provisioning", UnplacedTask.class);
  static final Shelf<UnplacedTask> STOPPED = new Shelf<>("never-placed", UnplacedTask.class);
  private static final KeyRange ALL_WAITING = WAITING.range();
  private static final KeyRange ALL_STOPPED = STOPPED.range();

  /** Holds the last task that the queue of each cluster has accepted. */
  static final Shelf<String> ADMITTED = new Shelf<>("admitted", String.class);

  private UnplacedRows() {}

  /** Finds a task, whether it has an instance or not. */
  public static Optional<Versioned<Task>> anyTask(Catalog seen, String cluster, String id) {
    return seen.task(cluster, id).or(() -> find(seen, cluster, id).map(UnplacedRows::taskOf));
  }

  /**
   * Finds many tasks, in the order of their IDs. It reads the placed and the stopped ones at once.
   */
  static Stream<Task> anyTasks(Catalog seen, String cluster, List<String> ids) {
    Map<String, Task> placed =
        Maps.uniqueIndex(seen.tasks(cluster, ids.stream().distinct()).toList(), Task::id);
    var _ =
        seen.view()
            .getAll(
                ids.stream()
                    .filter(id -> !placed.containsKey(id))
                    .map(id -> stoppedKey(cluster, id))
                    .toList());
    return ids.stream()
        .flatMap(id ->
            Optional.ofNullable(placed.get(id))
                .or(() -> find(seen, cluster, id).map(row -> row.value().task()))
                .stream());
  }

  /** Returns the tags of a task that {@link #anyTask} has found. */
  public static List<Tag> tags(Catalog seen, Task task) {
    return task.isPlaced()
        ? seen.tags(ResourceName.of(task))
        : find(seen, task.clusterName(), task.id()).orElseThrow().value().tags();
  }

  /** Finds a task that waits, or has stopped without an instance. */
  public static Optional<Versioned<UnplacedTask>> find(Catalog seen, String cluster, String id) {
    return read(seen, WAITING.in(cluster), id)
        .or(() -> read(seen, STOPPED.in(cluster), id))
        .filter(_ -> !seen.hasTask(cluster, id));
  }

  public static Optional<UnplacedTask> waiting(Catalog seen, String cluster, String id) {
    return seen.on(WAITING.in(cluster), id);
  }

  /** Returns the waiting tasks of a cluster, by ID. */
  public static List<UnplacedTask> waiting(Catalog seen, String cluster) {
    return seen.all(WAITING.in(cluster));
  }

  /** Counts the waiting tasks of a cluster. It parses none. */
  public static long waitingCount(Catalog seen, String cluster) {
    return seen.view().scan(WAITING.in(cluster).range()).count();
  }

  public static boolean hasWaiting(Catalog seen, String cluster) {
    return seen.view().scan(WAITING.in(cluster).range()).findAny().isPresent();
  }

  public static boolean hasStopped(Catalog seen, String cluster, String id) {
    return STOPPED.in(cluster).version(seen, id) > 0;
  }

  /** Returns the waiting tasks from the ID {@code first} on. */
  public static Stream<Task> waitingFrom(Catalog seen, String cluster, String first) {
    return from(seen, WAITING.in(cluster), first);
  }

  /** Returns the stopped tasks from the ID {@code first} on. */
  public static Stream<Task> stoppedFrom(Catalog seen, String cluster, String first) {
    return from(seen, STOPPED.in(cluster), first);
  }

  /** Returns all tasks of a cluster from the ID {@code first} on, with and without instances. */
  public static Stream<Task> allFrom(Catalog seen, String cluster, String first) {
    return merged(
        seen.tasksFrom(cluster, first).map(Versioned::value),
        merged(waitingFrom(seen, cluster, first), stoppedFrom(seen, cluster, first)));
  }

  /** Merges streams that are sorted by ID. It reads them only as far as needed. */
  public static Stream<Task> merged(Stream<Task> some, Stream<Task> others) {
    return Streams.stream(
        Iterators.mergeSorted(
            List.of(some.iterator(), others.iterator()), Comparator.comparing(Task::id)));
  }

  /**
   * Returns the sequence number for a request that joins the queue. The transaction conflicts with
   * every other that adds to this queue, and with no launch or stop.
   */
  public static long admit(Draft draft, String cluster, String task) {
    long last = ADMITTED.version(draft, cluster);
    draft.put(ADMITTED, cluster, task);
    return last + 1;
  }

  /** Stores a task. One that has stopped leaves the queue. */
  public static void put(Draft draft, UnplacedTask row) {
    Task task = row.task();
    boolean isStopped = task.progress().isStopped();
    if (isStopped) {
      dequeue(draft, task);
    }
    draft.put((isStopped ? STOPPED : WAITING).in(task.clusterName()), task.id(), row);
  }

  /** Takes a task out of the queue. */
  public static void dequeue(Draft draft, Task task) {
    draft.delete(WAITING.in(task.clusterName()), task.id());
  }

  /** Returns the clusters whose queue a transaction has changed. */
  public static Stream<String> queuesChangedIn(Touched change) {
    return change.others().stream()
        .filter(ALL_WAITING::contains)
        .map(key -> Keys.parts(key).get(2));
  }

  /** Whether the row belongs to a task without an instance. */
  static boolean has(Key key) {
    return ALL_WAITING.contains(key) || ALL_STOPPED.contains(key);
  }

  static Key key(Task task) {
    return (task.progress().isStopped() ? STOPPED : WAITING).in(task.clusterName()).key(task.id());
  }

  public static Key stoppedKey(String cluster, String id) {
    return STOPPED.in(cluster).key(id);
  }

  private static Optional<Versioned<UnplacedTask>> read(
      Catalog seen, Shelf<UnplacedTask> shelf, String id) {
    return seen.view()
        .get(shelf.key(id))
        .map(row -> seen.documents().require(row, UnplacedTask.class));
  }

  private static Stream<Task> from(Catalog seen, Shelf<UnplacedTask> shelf, String first) {
    Stream<Row> rows = seen.view().scan(Keys.from(shelf.range(), first));
    return seen.documents()
        .readable(rows, UnplacedTask.class)
        .map(row -> row.value().task())
        .filter(task -> !seen.hasTask(task.clusterName(), task.id()));
  }

  private static Versioned<Task> taskOf(Versioned<UnplacedTask> row) {
    return new Versioned<>(row.value().task(), row.version());
  }
}
