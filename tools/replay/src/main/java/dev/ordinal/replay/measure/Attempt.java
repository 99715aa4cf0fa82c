package dev.ordinal.replay.measure;

import dev.ordinal.replay.trace.Period;
import java.util.List;

/**
 * One time that a task or gang held room. A preempted one waits again afterwards.
 *
 * @param instances that of each task
 */
public record Attempt(List<String> instances, Period held, boolean preempted) {
  public Attempt {
    instances = List.copyOf(instances);
  }

  /** Of a single task. */
  public Attempt(String instance, Period held, boolean preempted) {
    this(List.of(instance), held, preempted);
  }
}
