package dev.ordinal.manager.preemption;

/**
 * What may be done to get room.
 *
 * @param waits whether it has waited long enough to reserve the room of running tasks
 * @param stopMillisMax it counts on no task that may take longer to stop
 */
public record Means(Reach reach, boolean waits, long stopMillisMax) {
  /** Whose tasks may be preempted. */
  public enum Reach {
    NONE,
    /** Those of jobs with a lower rank. */
    JOBS,
    ALL
  }

  /** With any stop timeout. */
  public Means(Reach reach, boolean waits) {
    this(reach, waits, Long.MAX_VALUE);
  }
}
