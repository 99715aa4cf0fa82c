package dev.ordinal.engine.work;

import dev.ordinal.engine.queue.plan.Arrival;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.model.Task;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A work item has tasks and row changes that commit together or not at all. Independent tasks
 * should have an item each. The engine calls the functions of an item each time it plans it, so
 * they must have no side effects.
 *
 * @param name identifies the item for its scheduler
 * @param premise see {@link #onlyIf}
 * @param changes see {@link #writing}
 * @param reservation see {@link #usingReservation}
 * @param arrival see {@link #arrivedAt}
 */
public record WorkItem(
    String name,
    List<NewTask> tasks,
    Predicate<Catalog> premise,
    @Nullable BiConsumer<Draft, List<Task>> changes,
    @Nullable String reservation,
    Arrival arrival) {
  public WorkItem {
    tasks = List.copyOf(tasks);
    if (tasks.size() > 1 && tasks.stream().map(NewTask::id).distinct().count() < tasks.size()) {
      throw new IllegalArgumentException("two tasks of %s have the same ID".formatted(name));
    }
  }

  /** Creates an item with any number of tasks. An item without tasks only changes rows. */
  public static WorkItem of(String name, List<NewTask> tasks) {
    return new WorkItem(name, tasks, _ -> true, null, null, Arrival.NEW_REQUEST);
  }

  /** Creates an item that is named after its only task. */
  public static WorkItem of(NewTask task) {
    return of(task.id(), List.of(task));
  }

  /**
   * Adds a premise. The item commits only if the rows that {@code holds} read are unchanged. It is
   * obsolete once the premise is false.
   */
  public WorkItem onlyIf(Predicate<Catalog> holds) {
    return new WorkItem(name, tasks, premise.and(holds), changes, reservation, arrival);
  }

  /** Adds changes of the scheduler's own rows. {@code more} gets the tasks as they are placed. */
  public WorkItem writing(BiConsumer<Draft, List<Task>> more) {
    return new WorkItem(
        name, tasks, premise, changes == null ? more : changes.andThen(more), reservation, arrival);
  }

  /**
   * Lets the tasks use what is reserved for {@code owner}. The commit deletes the reservations that
   * they use.
   */
  public WorkItem usingReservation(String owner) {
    return new WorkItem(name, tasks, premise, changes, owner, arrival);
  }

  /**
   * Gives the item its place among the waiting work of all schedulers. By default it is the
   * youngest.
   */
  public WorkItem arrivedAt(Arrival place) {
    return new WorkItem(name, tasks, premise, changes, reservation, place);
  }
}
