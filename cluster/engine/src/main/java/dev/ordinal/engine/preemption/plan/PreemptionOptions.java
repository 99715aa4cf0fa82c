package dev.ordinal.engine.preemption.plan;

/**
 * Says what a request may do to get resources.
 *
 * @param waits whether it has waited long enough to reserve the room of running tasks
 * @param stopMillisMax it counts on no task that may take longer to stop
 */
public record PreemptionOptions(Scope scope, boolean waits, long stopMillisMax) {
  /** The request only keeps what it has reserved, or passes a lower rank. */
  public static final PreemptionOptions NONE = new PreemptionOptions(Scope.NONE, false);

  /** Says whose tasks may be preempted. */
  public enum Scope {
    NONE,
    /** Only tasks of the same scheduler may be preempted, and only by a higher rank. */
    OWN_SCHEDULER,
    ALL
  }

  /** Accepts victims with any stop timeout. */
  public PreemptionOptions(Scope scope, boolean waits) {
    this(scope, waits, Long.MAX_VALUE);
  }
}
