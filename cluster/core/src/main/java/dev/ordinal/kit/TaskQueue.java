package dev.ordinal.kit;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Shelf;
import dev.ordinal.manager.catalog.Versioned;
import dev.ordinal.scheduler.chain.Need;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiConsumer;

/**
 * The tasks that wait for a scheduler. Each is a JSON row {@code
 * ecs/submitted/CLUSTER/SCHEDULER/NAME}, so any client of the store can submit one. {@link
 * Policy#ofWaiting} gets them.
 */
public record TaskQueue(String cluster, String scheduler) {
  static final Shelf<SubmissionRow> SHELF = new Shelf<>("submitted", SubmissionRow.class);

  private static final Comparator<Versioned<WaitingTask>> URGENT_FIRST =
      Comparator.<Versioned<WaitingTask>>comparingInt(each -> each.value().priority())
          .reversed()
          .thenComparingLong(Versioned::version);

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
    return waiting(seen, (_, _) -> {});
  }

  /** The same, and gives {@code invalid} the name and the problem of each other row. */
  List<WaitingTask> waiting(Catalog seen, BiConsumer<String, String> invalid) {
    Templates templates = new Templates(seen, cluster, scheduler);
    List<Versioned<WaitingTask>> tasks = new ArrayList<>();
    shelf()
        .forEach(
            seen,
            (name, row) -> {
              Submission asked = row.value().submission();
              switch (templates.resolve(asked.definition(), asked.spec().resources())) {
                case Templates.Valid(_, Need need) ->
                    tasks.add(
                        new Versioned<>(new WaitingTask(this, name, asked, need), row.version()));
                case Templates.Invalid(String problem) -> invalid.accept(name, problem);
              }
            },
            invalid);
    return tasks.stream().sorted(URGENT_FIRST).map(Versioned::value).toList();
  }

  Shelf<SubmissionRow> shelf() {
    return SHELF.in(cluster, scheduler);
  }
}
