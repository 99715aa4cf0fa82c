package dev.ordinal.engine.work;

import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Topology;
import dev.ordinal.scheduler.chain.WholeGang;
import java.util.List;

/**
 * Says how the engine finds the instance of a task. Every way respects the task's need and rules.
 */
public sealed interface Where {
  /** The strategies of the task's rules choose. */
  Where BEST = new Best();

  /** Returns the rules by which a task is planned, given those of its template. */
  static Rules rules(Where where, Rules rules) {
    return where instanceof Chosen chosen ? chosen.applyTo(rules) : rules;
  }

  /** See {@link #BEST}. */
  record Best() implements Where {}

  /**
   * The scheduler chooses among all instances where the task fits. If such tasks keep failing on
   * the chosen one, it is asked again with better ones.
   *
   * @param topology holds among the tasks of the item, which must be equal
   */
  record Chosen(Choice choice, Topology topology) implements Where {
    public Chosen(Choice choice) {
      this(choice, Topology.ANY);
    }

    /** Returns whether the tasks of the item are placed as a whole. */
    public boolean isForGang() {
      return choice instanceof WholeGang || !topology.equals(Topology.ANY);
    }

    /** Distinct tasks count as a group of their own, so they avoid only each other. */
    private Rules applyTo(Rules rules) {
      if (topology.equals(Topology.ANY)) {
        return rules;
      }
      boolean needsGroup = topology.distinctInstance() && !rules.distinctInstance();
      return (needsGroup ? rules.inGroup(rules.group() + "/gang") : rules).with(topology);
    }
  }

  /** The task goes to the first of these instances where it fits, and to no other instance. */
  record On(List<String> instances) implements Where {
    public On {
      instances = List.copyOf(instances);
    }
  }

  /**
   * The scheduler has placed the task on this instance, and the engine only checks that. The task
   * gets no alternative, because that could take what the scheduler has planned for a later task.
   * If a rival has filled the instance, the strategies of the task's rules choose another. Tasks
   * that need one value of an attribute are then all placed again.
   *
   * @param isFixed whether the item waits instead, because its tasks were told this instance, or
   *     other capacity may be a rival's
   */
  record Planned(String instance, boolean isFixed) implements Where {}
}
