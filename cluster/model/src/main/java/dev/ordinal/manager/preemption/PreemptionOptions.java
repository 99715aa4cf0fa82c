package dev.ordinal.manager.preemption;

/**
 * What may be done to get room.
 *
 * @param waits whether it has waited long enough to reserve the room of running tasks
 * @param stopMillisMax it counts on no task that may take longer to stop
 */
public record PreemptionOptions(Scope scope, boolean waits, long stopMillisMax) {
  /** Whose tasks may be preempted. */
  public enum Scope {
    NONE,
    /** Those of jobs with a lower rank. */
    JOBS,
    ALL
  }

  /** With any stop timeout. */
  public PreemptionOptions(Scope scope, boolean waits) {
    this(scope, waits, Long.MAX_VALUE);
  }
}
