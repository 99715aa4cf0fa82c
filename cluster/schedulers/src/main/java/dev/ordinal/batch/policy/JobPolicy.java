package dev.ordinal.batch.policy;

/** The decisions of a custom job scheduler. */
@FunctionalInterface
public interface JobPolicy {
  /**
   * Decides what to do now. It is called after changes, at the wake-up of its last plan, and on a
   * cluster at least every 10 seconds.
   */
  JobPlan plan(SchedulerState state);
}
