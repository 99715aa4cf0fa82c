package dev.ordinal.kit;

import com.google.common.collect.Lists;
import dev.ordinal.client.HistoryId;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the wishes whose tasks all exist, so that a pass need not read these. For one thread.
 */
final class FulfilledWishes {
  /** Each of them may have to be read from the archive. */
  static final int DOUBTED_TASKS_MAX = 2_000;

  private record Tasks(String wish, int count) {
    Tasks(Wish.Run run) {
      this(run.name(), run.count());
    }
  }

  /** The one that was checked longest ago comes first. */
  private final SequencedSet<Tasks> known = new LinkedHashSet<>();

  private @Nullable HistoryId history;

  boolean contains(Wish.Run wish) {
    return known.contains(new Tasks(wish));
  }

  /** Takes the result of a pass. */
  void replace(List<Wish.Run> fulfilled) {
    Set<Tasks> now = new LinkedHashSet<>(Lists.transform(fulfilled, Tasks::new));
    known.retainAll(now);
    known.addAll(now);
  }

  /**
   * Has the next pass check some wishes again. Repeated calls go round all of them. A restored
   * store may have lost any task.
   */
  void doubtSome(HistoryId now) {
    if (!now.equals(history)) {
      history = now;
      doubtAll();
    }
    int tasks = 0;
    while (tasks < DOUBTED_TASKS_MAX && !known.isEmpty()) {
      tasks += known.removeFirst().count();
    }
  }

  void doubtAll() {
    known.clear();
  }
}
