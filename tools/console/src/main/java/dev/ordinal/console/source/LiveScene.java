package dev.ordinal.console.source;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Touched;
import dev.ordinal.manager.catalog.Touched.Name;
import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The latest scene that pages show, and the changes of the mirror that it lacks. Thread-safe. */
final class LiveScene {
  private Scene shown;

  /** Null if nothing has changed. */
  private @Nullable Catalog next;

  private Set<Name> changedTasks = new HashSet<>();
  private boolean isReloaded;

  LiveScene(Catalog first) {
    this.shown = new Scene(first);
  }

  /** Notes a change, and the state right after it. */
  synchronized void note(Touched change, Catalog after) {
    next = after;
    changedTasks.addAll(change.tasks());
    isReloaded |= change.everything();
  }

  /** Shows all noted changes. */
  synchronized void advance() {
    if (next != null) {
      shown = isReloaded ? new Scene(next) : shown.movedTo(next, changedTasks);
      next = null;
      changedTasks = new HashSet<>();
      isReloaded = false;
    }
  }

  synchronized Scene shown() {
    return shown;
  }
}
