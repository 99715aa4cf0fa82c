package dev.ordinal.kit;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.ClusterStore;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.catalog.Submissions;
import dev.ordinal.manager.model.EcsException;
import java.time.Instant;
import java.util.List;

/**
 * The tasks that wait for a scheduler. Each is a JSON row {@code
 * ecs/submitted/CLUSTER/SCHEDULER/NAME}, so any client of the store can submit one. {@link
 * Policy#ofWaiting} gets them. A task that is preempted or loses its machine returns to its place
 * in the queue.
 *
 * <p>For a custom scheduler of jobs, each row becomes a job. After that it cannot be replaced or
 * withdrawn here; cancel the job.
 */
public record TaskQueue(String cluster, String scheduler) {
  static final Shelf<SubmissionRow> SHELF = new Shelf<>(Submissions.SHELF, SubmissionRow.class);

  /** Each call of the policy gets them all. */
  private static final int WAITING_MAX = 10_000;

  /**
   * Adds a task, or replaces the waiting one of this name.
   *
   * @param name at most 300 characters, without a slash. It becomes the name of a {@linkplain
   *     Wish#run wish}, so it runs once
   * @throws EcsException if the queue is full
   */
  public void submit(ClusterStore store, String name, Submission submission) {
    // No transaction checks this, so that submissions do not conflict with each other.
    Catalog seen = store.latest();
    if (shelf().version(seen, name) == 0 && shelf().names(seen, "").count() >= WAITING_MAX) {
      throw EcsException.client(
          "The queue of %s is full: it holds at most %d tasks. Withdraw some, or submit later.",
          scheduler, WAITING_MAX);
    }
    store.update(draft -> put(draft, name, submission));
  }

  /** Writes the row for a caller that has its own limit. */
  @Internal
  public void put(Draft draft, String name, Submission submission) {
    put(draft, name, submission, Instant.ofEpochMilli(draft.documents().now().millis()));
  }

  /** The same for work that was first submitted at another time. */
  @Internal
  public void put(Draft draft, String name, Submission submission, Instant submittedAt) {
    draft.put(shelf(), name, SubmissionRow.of(submission, submittedAt));
  }

  /** Removes a task that waits. One that has started runs on, but gets no further attempt. */
  public void withdraw(Draft draft, String name) {
    draft.delete(shelf(), name);
    draft.delete(attempts(), name);
  }

  /**
   * The valid submissions that are not backing off: by descending priority, then in the order of
   * their commits, then by name.
   */
  public List<WaitingTask> waiting(Catalog seen) {
    return new QueueReader(this).read(seen, (_, _) -> {});
  }

  Shelf<SubmissionRow> shelf() {
    return new Shelf<>(SHELF.name(), SHELF.type(), List.of(cluster, scheduler));
  }

  Shelf<AttemptRow> attempts() {
    return AttemptRow.shelf(cluster, scheduler);
  }
}
