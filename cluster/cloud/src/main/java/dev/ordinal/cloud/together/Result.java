package dev.ordinal.cloud.together;

import dev.ordinal.manager.audit.RuleViolation;
import dev.ordinal.manager.model.SchedulerFigures;
import java.util.List;

/**
 * The result of a run.
 *
 * @param isDone whether everything ran as requested in time
 * @param violations the broken rules
 * @param orders the number of checked order IDs
 * @param yielded the number of tasks stopped for a more important job
 * @param schedulers the figures of the schedulers that still run
 */
public record Result(
    boolean isDone,
    List<RuleViolation> violations,
    long orders,
    long yielded,
    List<SchedulerFigures> schedulers) {
  public Result {
    violations = List.copyOf(violations);
    schedulers = List.copyOf(schedulers);
  }

  public boolean isGood() {
    return isDone && violations.isEmpty();
  }
}
