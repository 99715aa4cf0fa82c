package dev.ordinal.console.cluster.source;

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

  LiveScene(Catalog first) {
    this.shown = new Scene(first);
  }

  /** Notes a change, and the state right after it. A reloaded mirror is shown at once. */
  synchronized void note(Touched change, Catalog after) {
    if (change.everything()) {
      show(new Scene(after));
    } else {
      next = after;
      changedTasks.addAll(change.tasks());
    }
  }

  /** Shows all noted changes. */
  synchronized void advance() {
    if (next != null) {
      show(shown.movedTo(next, changedTasks));
    }
  }

  private void show(Scene scene) {
    shown = scene;
    next = null;
    changedTasks = new HashSet<>();
  }

  synchronized Scene shown() {
    return shown;
  }
}
