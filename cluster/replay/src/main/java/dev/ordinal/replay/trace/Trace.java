package dev.ordinal.replay.trace;

import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * Instances, and the tasks that arrive for them.
 *
 * @param source where it comes from, in words
 * @param tasks with distinct names; kept in their order of arrival
 * @param end when a replay ends; {@link #NEVER}: when nothing is left to happen
 * @param notes sentences about what was assumed or left out
 */
public record Trace(
    String source,
    List<TraceInstance> instances,
    List<TraceTask> tasks,
    long end,
    List<String> notes) {
  public static final long NEVER = Long.MAX_VALUE;

  /** All of them may wait at once, and a store holds no more jobs. */
  public static final int TASKS_MAX = 200_000;

  public static final int INSTANCES_MAX = 10_000;

  public Trace {
    requireTasksWithinLimit(tasks.stream().mapToLong(task -> task.terms().count()).sum());
    if (instances.size() > INSTANCES_MAX) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "a replay takes at most %,d instances, and this one has %,d",
              INSTANCES_MAX,
              instances.size()));
    }
    instances = List.copyOf(instances);
    tasks = tasks.stream().sorted(Comparator.comparingLong(TraceTask::arrival)).toList();
    notes = List.copyOf(notes);
  }

  /** Throws {@link IllegalArgumentException} if a trace cannot have this many tasks. */
  public static void requireTasksWithinLimit(long tasks) {
    if (tasks > TASKS_MAX) {
      throw new IllegalArgumentException(
          String.format(
              Locale.ROOT,
              "a replay takes at most %,d tasks, and this one reaches %,d;"
                  + " replay a shorter time or a lower load",
              TASKS_MAX,
              tasks));
    }
  }

  public long lastArrival() {
    return tasks.isEmpty() ? 0 : tasks.getLast().arrival();
  }

  /**
   * Returns the trace in which a task without a time limit has one of this many times its duration.
   */
  public Trace withLimits(double factor) {
    List<TraceTask> limited =
        tasks.stream()
            .map(task ->
                task.terms().limitSeconds() != null || task.duration() == NEVER
                    ? task
                    : task.limitedTo(
                        Math.clamp(
                            (long) Math.ceil(task.duration() * factor / 1_000),
                            1,
                            Terms.LIMIT_SECONDS_MAX)))
            .toList();
    return new Trace(
        source + ", with limits of " + factor + " times the run time",
        instances,
        limited,
        end,
        notes);
  }

  /** The tasks that schedulers place. */
  public List<TraceTask> scheduled() {
    return tasks.stream().filter(task -> !task.isPinned()).toList();
  }
}
