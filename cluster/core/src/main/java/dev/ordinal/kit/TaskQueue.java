package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Shelf;
import java.util.List;

/**
 * The tasks that wait for a scheduler. Each is a JSON row {@code
 * ecs/submitted/CLUSTER/SCHEDULER/NAME}, so any client of the store can submit one. {@link
 * Policy#ofWaiting} gets them.
 */
public record TaskQueue(String cluster, String scheduler) {
  static final Shelf<SubmissionRow> SHELF = new Shelf<>("submitted", SubmissionRow.class);

  /**
   * Adds a task, or replaces the waiting one of this name.
   *
   * @param name at most 300 characters, without a slash. It becomes the name of a {@linkplain
   *     Wish#run wish}, so it runs once
   */
  public void submit(Draft draft, String name, Submission submission) {
    draft.put(shelf(), name, SubmissionRow.of(submission));
  }

  /** Removes a task that has not started. */
  public void withdraw(Draft draft, String name) {
    draft.delete(shelf(), name);
  }

  /**
   * The valid submissions: by falling priority, then in the order of their commits, then by name.
   */
  public List<WaitingTask> waiting(Catalog seen) {
    return new QueueReader(this).read(seen, (_, _) -> {});
  }

  Shelf<SubmissionRow> shelf() {
    return new Shelf<>(SHELF.name(), SHELF.type(), List.of(cluster, scheduler));
  }
}
