package dev.ordinal.engine.preemption.plan;

import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Says where the scheduler of the pending tasks would start them. */
public interface SchedulerChoice {

  /** Returns whether it would take an instance where a task fits. */
  boolean accepts(Instance instance);

  /**
   * Returns its choice for the whole gang, if it has one. The function gets instances as they would
   * be without the tasks that leave. It returns the instance ID of each task, or none.
   */
  default Optional<Function<List<Instance>, List<String>>> gangChoice() {
    return Optional.empty();
  }
}
