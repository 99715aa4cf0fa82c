package dev.ordinal.engine.work;

import dev.ordinal.scheduler.chain.Choice;
import java.util.List;

/**
 * Says how the engine finds the instance of a task. Every way respects the task's need and rules.
 */
public sealed interface Where {
  /** The strategies of the task's rules choose. */
  Where BEST = new Best();

  /** See {@link #BEST}. */
  record Best() implements Where {}

  /**
   * The scheduler chooses among all instances where the task fits. If such tasks keep failing on
   * the chosen one, it is asked again with better ones.
   */
  record Chosen(Choice choice) implements Where {}

  /** The task goes to the first of these instances where it fits, and to no other instance. */
  record On(List<String> instances) implements Where {
    public On {
      instances = List.copyOf(instances);
    }
  }

  /**
   * The scheduler has placed the task on this instance, and the engine only checks that. The task
   * gets no alternative, because that could take what the scheduler has planned for a later task.
   * If a rival has filled the instance, the strategies of the task's rules choose another.
   */
  record Planned(String instance) implements Where {}
}
