package dev.ordinal.engine.preemption.plan;

import com.google.common.collect.ImmutableSet;
import java.util.Set;

/**
 * Says what a request may do to get resources.
 *
 * @param waits whether it has waited long enough to reserve the capacity of running tasks
 * @param stopMillisMax it counts on no task that may take longer to stop
 * @param spared the IDs of the tasks and reservations that it must not preempt
 */
public record PreemptionOptions(
    Scope scope, boolean waits, long stopMillisMax, Set<String> spared) {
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

  public PreemptionOptions(Scope scope, boolean waits, long stopMillisMax) {
    this(scope, waits, stopMillisMax, ImmutableSet.of());
  }

  public PreemptionOptions sparing(Set<String> ids) {
    return new PreemptionOptions(scope, waits, stopMillisMax, ids);
  }
}
