package dev.ordinal.kit;

import dev.ordinal.manager.attempt.Attempts;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.model.Moment;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A submission from its first start until its outcome. It is not kept in the queue while it runs,
 * where a scheduler would take it for a waiting one.
 *
 * @param position the order ID of its submission, by which it returns to its place in the queue
 * @param wish the name from which the IDs of its tasks are derived
 * @param count the number of these tasks
 * @param attempt the number of the attempt that runs, or else of the next one, from 0
 * @param queuedFrom when its pause ends, after it has returned to the queue; null: it has started
 */
record AttemptRow(
    SubmissionRow submission,
    long position,
    String wish,
    int count,
    int attempt,
    Attempts attempts,
    @Nullable Moment queuedFrom) {
  static final String SHELF = "attempts";

  static Shelf<AttemptRow> shelf(String cluster, String scheduler) {
    return new Shelf<>(SHELF, AttemptRow.class, List.of(cluster, scheduler));
  }

  /** Returns the change that records the start of a wish, if that takes a submission. */
  static Optional<RowChange<AttemptRow>> starting(Catalog seen, TaskQueue queue, Wish.Run wish) {
    if (wish.changes().isEmpty() || !wish.changes().getFirst().isOfQueue()) {
      return Optional.empty();
    }
    String name = wish.changes().getFirst().name();
    Optional<AttemptRow> earlier = seen.on(queue.attempts(), name);
    return seen.on(queue.shelf(), name)
        .map(submission ->
            new AttemptRow(
                submission,
                earlier
                    .map(AttemptRow::position)
                    .orElseGet(() -> queue.shelf().version(seen, name)),
                wish.name(),
                wish.count(),
                earlier.map(AttemptRow::attempt).orElse(0),
                earlier.map(AttemptRow::attempts).orElse(Attempts.NONE),
                null))
        .map(row -> new RowChange<>(queue.attempts(), name, row));
  }

  /** Returns the IDs of the tasks of its attempt. */
  List<String> taskIds(Scheduler.Identity owner) {
    return IntStream.range(0, count).mapToObj(index -> owner.taskId(wish, index, attempt)).toList();
  }

  /** Returns it to the queue. A newer submission of its name replaces it, as in the queue. */
  void requeue(Draft draft, TaskQueue queue, String name) {
    draft.put(queue.attempts(), name, this);
    if (queue.shelf().version(draft, name) == 0) {
      draft.put(queue.shelf(), name, submission);
    }
  }

  AttemptRow queued(int nextAttempt, Attempts counted, Moment from) {
    return new AttemptRow(submission, position, wish, count, nextAttempt, counted, from);
  }
}
