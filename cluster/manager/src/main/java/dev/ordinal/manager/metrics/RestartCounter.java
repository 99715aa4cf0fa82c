package dev.ordinal.manager.metrics;

import dev.ordinal.manager.channel.TaskUsage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Adds up the restarts that agents report. The sum never falls, although tasks and agents come and
 * go.
 */
final class RestartCounter {
  /** The last number of each task, by ID. */
  private final Map<String, Integer> reported = new HashMap<>();

  private long total;

  /**
   * Returns the new sum. A task's first number adds nothing, as another manager may have counted
   * it.
   *
   * @param live the IDs of all tasks, measured or not
   */
  long count(Set<String> live, List<TaskUsage> measured) {
    reported.keySet().retainAll(live);
    for (TaskUsage usage : measured) {
      Integer before = reported.put(usage.task(), usage.restarts());
      total += before == null ? 0 : Math.max(0, usage.restarts() - before);
    }
    return total;
  }
}
