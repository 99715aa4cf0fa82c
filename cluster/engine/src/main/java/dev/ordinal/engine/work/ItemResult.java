package dev.ordinal.engine.work;

import dev.ordinal.manager.model.Task;
import java.util.List;

/** Says what became of a work item. Only {@link Committed} has changed the store. */
public sealed interface ItemResult {
  WorkItem item();

  /** Returns how often the item was sent to the store. */
  int attempts();

  /** The item took effect at the order ID {@code order}, with these tasks. */
  record Committed(WorkItem item, int attempts, List<Task> tasks, long order)
      implements ItemResult {
    public Committed {
      tasks = List.copyOf(tasks);
    }
  }

  /** One of its tasks has no place. Launches in flight counted as placed. */
  record Blocked(WorkItem item, int attempts, NoPlace why) implements ItemResult {}

  /** Its premise is false, or one of its tasks exists already. */
  record Obsolete(WorkItem item, int attempts) implements ItemResult {}

  /** The store refused every attempt, because other transactions were faster. */
  record Contended(WorkItem item, int attempts) implements ItemResult {}
}
