package dev.ordinal.kit;

import dev.ordinal.common.Internal;
import dev.ordinal.engine.work.WorkItem;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Draft;
import dev.ordinal.manager.catalog.Shelf;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A change of one of your rows, in the transaction that starts a wish.
 *
 * @param shelf one of {@link Shelf#user}
 * @param value null: the row is deleted
 */
@Internal
public record RowChange<T>(Shelf<T> shelf, String name, @Nullable T value) {
  public RowChange {
    if (!shelf.isOfUser()
        && !shelf.type().equals(SubmissionRow.class)
        && !shelf.type().equals(AttemptRow.class)) {
      throw new IllegalArgumentException(
          "a wish cannot change rows under ecs/%s/; keep yours on a shelf of Shelf.user"
              .formatted(shelf.name()));
    }
  }

  boolean isOfQueue() {
    return !shelf.isOfUser();
  }

  boolean isDoneIn(Catalog seen) {
    return seen.on(shelf, name).equals(Optional.ofNullable(value));
  }

  /** Adds the change to an item, which then commits only if the row is still as in {@code seen}. */
  WorkItem addTo(WorkItem item, Catalog seen) {
    long version = shelf.version(seen, name);
    return item.onlyIf(now -> shelf.version(now, name) == version)
        .writing((draft, _) -> writeTo(draft));
  }

  /** Throws if the row cannot be stored. In the engine that would fail the other wishes too. */
  void check() {
    shelf.checkStorable(name, value);
  }

  private void writeTo(Draft draft) {
    if (value == null) {
      draft.delete(shelf, name);
    } else {
      draft.put(shelf, name, value);
    }
  }
}
