package dev.ordinal.demo.run;

import dev.ordinal.demo.model.CommitMode;
import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.engine.work.EngineSettings;

/**
 * How a scheduler works.
 *
 * @param name who placed a task, in its record and in reports
 * @param seed of its random choices
 */
public record SchedulerSettings(String name, DemoPolicy policy, PlanShape shape, long seed) {
  /** Rivals do not see the tasks in flight, so each of them makes conflicts more likely. */
  private static final int TASKS_IN_FLIGHT = 16;

  /** With two transactions, a scheduler plans one while the store commits the other. */
  private static final int IN_FLIGHT_MIN = 2;

  private static final int ATTEMPTS_MAX = 1_000;

  EngineSettings forEngine() {
    EngineSettings.Detection detection =
        switch (shape.detection()) {
          case RESOURCE -> EngineSettings.Detection.RESOURCE;
          case NODE -> EngineSettings.Detection.INSTANCE;
          case JOURNAL -> EngineSettings.Detection.JOURNAL;
        };
    return new EngineSettings(
        shape.batch(),
        shape.alternatives(),
        Math.max(IN_FLIGHT_MIN, TASKS_IN_FLIGHT / shape.batch()),
        ATTEMPTS_MAX,
        detection,
        shape.commit() == CommitMode.GANG);
  }
}
