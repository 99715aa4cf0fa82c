package dev.ordinal.replay.trace;

import org.jspecify.annotations.Nullable;

/**
 * A task of a trace, or a gang of equal ones.
 *
 * @param taskClass the class for which its wait is reported
 * @param duration how long it holds its capacity at the {@linkplain Speeds speed} 1, or {@link
 *     Trace#NEVER}
 * @param pinnedTo the name of its instance, if no scheduler has a choice. Such a task takes
 *     capacity, and counts in no other figure
 */
public record TraceTask(
    String name,
    String taskClass,
    int priority,
    Demand demand,
    long arrival,
    long duration,
    @Nullable String pinnedTo,
    Terms terms) {
  /** The tag in which a waiting task has its class. */
  public static final String CLASS_TAG = "qos";

  public boolean isPinned() {
    return pinnedTo != null;
  }

  public TraceTask named(String other) {
    return new TraceTask(other, taskClass, priority, demand, arrival, duration, pinnedTo, terms);
  }

  public TraceTask arrivingAt(long time) {
    return new TraceTask(name, taskClass, priority, demand, time, duration, pinnedTo, terms);
  }

  public TraceTask lasting(long millis) {
    return new TraceTask(name, taskClass, priority, demand, arrival, millis, pinnedTo, terms);
  }

  /** Returns the task with this time limit, or with none. */
  public TraceTask limitedTo(@Nullable Long seconds) {
    return on(terms.limitedTo(seconds));
  }

  public TraceTask on(Terms other) {
    return new TraceTask(name, taskClass, priority, demand, arrival, duration, pinnedTo, other);
  }
}
