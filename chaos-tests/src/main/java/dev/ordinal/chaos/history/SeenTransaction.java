package dev.ordinal.chaos.history;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a client asked the store to do, all of it or nothing.
 *
 * @param id unique in its history; the journal tells it with what took effect
 * @param reading what must not have changed since; null: nothing
 */
public record SeenTransaction(
    String id, @Nullable Reading reading, List<SeenGuard> conditions, List<SeenChange> changes) {
  public SeenTransaction {
    conditions = List.copyOf(conditions);
    changes = List.copyOf(changes);
    boolean alone = reading == null && conditions.isEmpty() && changes.size() == 1;
    if (!alone && changes.stream().anyMatch(SeenChange.Gang.class::isInstance)) {
      throw new IllegalArgumentException("there is something beside a gang in " + id);
    }
  }

  /** Null: it is of another kind. */
  public SeenChange.@Nullable Gang gang() {
    return !changes.isEmpty() && changes.getFirst() instanceof SeenChange.Gang gang ? gang : null;
  }
}
