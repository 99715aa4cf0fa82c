package dev.ordinal.replay.measure;

import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * What happened in one run, real or simulated.
 *
 * @param conflicts the placements that the store refused, by scheduler
 * @param notes sentences about what the figures do not show
 */
public record RunHistory(
    String name,
    List<TaskHistory> tasks,
    SortedMap<String, Long> conflicts,
    long end,
    List<String> notes) {
  public RunHistory {
    tasks = List.copyOf(tasks);
    conflicts = Collections.unmodifiableSortedMap(new TreeMap<>(conflicts));
    notes = List.copyOf(notes);
  }

  public RunHistory noting(String note) {
    return new RunHistory(
        name, tasks, conflicts, end, Stream.concat(notes.stream(), Stream.of(note)).toList());
  }

  /** The tasks that schedulers placed, or should have. */
  List<TaskHistory> scheduled() {
    return tasks.stream().filter(each -> !each.task().isPinned()).toList();
  }
}
