package dev.ordinal.demo.run;

import dev.ordinal.demo.model.PlanShape;

/**
 * How a scheduler works.
 *
 * @param name who placed a task, in its record and in reports
 * @param seed of its random choices
 */
public record SchedulerSettings(String name, DemoPolicy policy, PlanShape shape, long seed) {
  /** Other schedulers do not see the tasks in flight, so each makes conflicts more likely. */
  public static final int TASKS_IN_FLIGHT = 16;
}
