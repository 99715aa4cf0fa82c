package dev.ordinal.replay.measure;

import dev.ordinal.replay.trace.Period;
import java.util.List;

/**
 * One time that a task or gang held capacity.
 *
 * @param instances that of each task
 * @param lost the part of that time which has brought it no closer to its end
 */
public record Attempt(List<String> instances, Period held, End end, long lost) {
  /** How an attempt has ended. */
  public enum End {
    /** It still runs. */
    NONE,
    COMPLETED,
    /** It was preempted or suspended, or has lost its machine. The task waits again. */
    INTERRUPTED,
    /** It was stopped early, and the task gets no further attempt. */
    GIVEN_UP
  }

  public Attempt {
    instances = List.copyOf(instances);
  }

  public boolean preempted() {
    return end == End.INTERRUPTED;
  }
}
