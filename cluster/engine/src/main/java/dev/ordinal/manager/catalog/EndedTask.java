package dev.ordinal.manager.catalog;

import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.ResourceName;
import dev.ordinal.manager.model.UnplacedTask;
import java.util.Optional;
import java.util.stream.Stream;

/** Holds what decides how long a stopped task stays in memory, and in the store. */
@Internal
public record EndedTask(String cluster, String id, String group, long endMillis, Ending ending) {
  /** Says how it has ended, as far as the index knows. */
  public enum Ending {
    PLAIN,
    FAILED,
    PREEMPTED,
    NEVER_PLACED
  }

  /** Returns the stopped tasks of a cluster that are not archived. */
  public static Stream<EndedTask> in(Catalog seen, String cluster) {
    return Stream.concat(
        seen.taskGroups(cluster).entrySet().stream()
            .flatMap(group -> in(cluster, group.getKey(), group.getValue())),
        seen.view()
            .scan(UnplacedRows.STOPPED.in(cluster).range())
            .flatMap(row -> of(seen, row).stream()));
  }

  private static Stream<EndedTask> in(String cluster, String name, TaskGroup group) {
    return group.stopped().entrySet().stream()
        .map(task ->
            new EndedTask(
                cluster, task.getKey(), name, task.getValue(), ending(group, task.getKey())));
  }

  private static Ending ending(TaskGroup group, String id) {
    if (group.preempted().contains(id)) {
      return Ending.PREEMPTED;
    }
    return group.failed().contains(id) ? Ending.FAILED : Ending.PLAIN;
  }

  /** Returns nothing unless the row is that of a stopped task. */
  public static Optional<EndedTask> of(Catalog seen, Row row) {
    String cluster = Keys.parts(row.key()).get(2);
    String id = Keys.last(row.key());
    if (UnplacedRows.has(row.key())) {
      return seen.documents()
          .tryRead(row, UnplacedTask.class)
          .map(UnplacedTask::task)
          .map(task ->
              new EndedTask(cluster, id, task.group(), task.stoppedMillis(), Ending.NEVER_PLACED));
    }
    return seen.documents()
        .head(row)
        .flatMap(head -> in(cluster, head.group(), TaskGroup.EMPTY.with(id, head)).findAny());
  }

  public Key key() {
    return isPlaced() ? Keys.TASKS.key(cluster, id) : UnplacedRows.stoppedKey(cluster, id);
  }

  Key tagsKey() {
    return Keys.tags(new ResourceName(Realm.Kind.TASK, cluster, id));
  }

  boolean isPlaced() {
    return ending != Ending.NEVER_PLACED;
  }
}
