package dev.ordinal.replay.play;

import dev.ordinal.replay.trace.Trace;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;

/** What is due at which time of the trace. */
final class Timetable {
  private final NavigableMap<Long, Due> entries = new TreeMap<>();

  /**
   * The events of one time.
   *
   * @param changes of instances and schedulers
   * @param ends the IDs of tasks
   */
  record Due(long time, List<Runnable> changes, List<String> ends, List<PlayedTask> arrivals) {
    Due(long time) {
      this(time, new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }
  }

  /** The events of this time, to add to. */
  Due at(long time) {
    return entries.computeIfAbsent(time, Due::new);
  }

  /** Removes the end of a task, unless that has been taken. */
  void cancelEnd(long time, String task) {
    Due due = entries.get(time);
    if (due != null && due.ends().remove(task) && due.equals(new Due(time))) {
      entries.remove(time);
    }
  }

  /** The time of the next events, or {@link Trace#NEVER}. */
  long next() {
    return entries.isEmpty() ? Trace.NEVER : entries.firstKey();
  }

  /** Removes the events through {@code time}, at least one. They get the time of the last. */
  Due takeThrough(long time) {
    NavigableMap<Long, Due> taken = entries.headMap(time, true);
    Due all = new Due(taken.lastKey());
    for (Due each : taken.values()) {
      all.changes().addAll(each.changes());
      all.ends().addAll(each.ends());
      all.arrivals().addAll(each.arrivals());
    }
    taken.clear();
    return all;
  }
}
