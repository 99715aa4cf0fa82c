package dev.ordinal.kit;

import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.Row;
import dev.ordinal.common.Internal;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Tag;
import dev.ordinal.scheduler.chain.Choice;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the rows that a queue has in one state to a scheduler outside the kit. */
@Internal
public record QueueOutlet(Catalog seen, TaskQueue queue) {
  private static final KeyRange ROWS = TaskQueue.SHELF.range();
  private static final Pattern QUEUE =
      Pattern.compile(ROWS.start().text() + "([\\w-]{1,255})/([\\w-]{1,64})/");

  /** Returns the queues that have rows. */
  public static Stream<TaskQueue> all(Catalog seen) {
    return queues(seen.view().scan(ROWS).map(Row::key));
  }

  public static Stream<TaskQueue> changedIn(Touched change) {
    return queues(change.others().stream().filter(ROWS::contains));
  }

  private static Stream<TaskQueue> queues(Stream<Key> keys) {
    return keys.map(key -> QUEUE.matcher(key.text()))
        .filter(Matcher::lookingAt)
        .map(parts -> new TaskQueue(parts.group(1), parts.group(2)))
        .distinct();
  }

  /** Returns the tag that says when a row was submitted, if it has one. */
  public Optional<Tag> timeTag(WaitingTask row) {
    return seen.on(queue.shelf(), row.name())
        .flatMap(SubmissionRow::submittedAt)
        .map(time -> new Tag(SubmissionRow.TIME_TAG, time.toString()));
  }

  public long size() {
    return queue.shelf().names(seen, "").count();
  }

  public boolean isEmpty() {
    return queue.shelf().names(seen, "").findAny().isEmpty();
  }

  /**
   * Returns the valid rows that do not pause, the oldest first.
   *
   * @param invalid gets the name and the problem of each row that is not valid
   */
  public List<WaitingTask> read(BiConsumer<String, String> invalid) {
    return new QueueReader(queue).readByArrival(seen, invalid);
  }

  /** Returns the names that the kit has started, and has not returned to the queue. */
  public Set<String> startedByKit(List<WaitingTask> rows) {
    Realm realm =
        seen.cluster(queue.cluster()).flatMap(each -> Realm.of(each.clusterArn())).orElse(null);
    if (realm == null) {
      return Set.of();
    }
    Scheduler.Identity owner = new Scheduler.Identity(queue.scheduler(), realm, queue.cluster());
    StartedTasks started = new StartedTasks(seen, owner);
    started.prefetch(rows.stream().map(row -> row.run(Choice.by()).times(1)));
    return rows.stream()
        .map(WaitingTask::name)
        .filter(name ->
            seen.on(queue.attempts(), name)
                .map(attempt -> attempt.queuedFrom() == null)
                .orElseGet(() -> started.contains(owner.taskId(name, 0))))
        .collect(Collectors.toSet());
  }

  public boolean isUnchangedIn(Draft draft, String name) {
    return queue.shelf().version(draft, name) == queue.shelf().version(seen, name);
  }
}
