package dev.ordinal.manager.launch;

import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.List;
import java.util.Optional;

/** How the engine finds the instance of a task. Every way respects the task's need and rules. */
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

  /** The scheduler searches the planner's fleet itself. */
  @FunctionalInterface
  non-sealed interface Search extends Where {
    /**
     * Returns an instance where the task fits, or nothing if the task must wait.
     *
     * @param taken the earlier answers for this task; the new one is an alternative to them
     */
    Optional<Instance> next(Planner planner, Need need, Rules rules, List<Instance> taken);
  }
}
