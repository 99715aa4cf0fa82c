package dev.ordinal.replay.measure;

import dev.ordinal.replay.trace.Period;
import dev.ordinal.replay.trace.Trace;
import java.util.List;

/**
 * One time that a task or gang held room.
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

  /** Of a single task without checkpoints. */
  public Attempt(String instance, Period held, boolean preempted) {
    this(
        List.of(instance),
        held,
        endOf(held, preempted),
        preempted ? held.until() - held.from() : 0);
  }

  private static End endOf(Period held, boolean preempted) {
    if (preempted) {
      return End.INTERRUPTED;
    }
    return held.until() == Trace.NEVER ? End.NONE : End.COMPLETED;
  }

  public boolean preempted() {
    return end == End.INTERRUPTED;
  }
}
