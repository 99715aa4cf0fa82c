package dev.ordinal.manager.diagnosis;

import dev.ordinal.manager.model.ManagedService;
import dev.ordinal.manager.model.ServiceDeployment;
import dev.ordinal.manager.waiting.WaitReason;
import org.jspecify.annotations.Nullable;

/**
 * The first step of a service's diagnosis. It needs only the service's records and the counts of
 * its tasks, so a list can afford it for any moment. {@link ServiceDiagnosis} adds what only single
 * tasks can tell.
 *
 * @param waitReason as the scheduler has recorded it; null: the service does not wait
 * @param running without the tasks that are stopping or lost
 */
public record ServiceStanding(
    ManagedService managed,
    @Nullable WaitReason waitReason,
    int desired,
    int running,
    int pending) {
  /** How a service stands. */
  public enum State {
    STEADY,
    /** A deployment is in progress. */
    DEPLOYING,
    /** It has enough tasks, but its scheduler cannot replace or stop those that should go. */
    BLOCKED,
    /** It has fewer running tasks than it should. */
    DEGRADED,
    /** Its tasks keep failing. */
    CRASHING,
    /** Its deployment has failed, and was not rolled back. */
    FAILED,
    /** It was deleted. */
    DRAINING
  }

  public State state() {
    if (!managed.service().isActive()) {
      return State.DRAINING;
    } else if (managed.isHalted()) {
      return State.FAILED;
    } else if (isCrashing()) {
      return State.CRASHING;
    } else if (waitReason != null) {
      return running + pending < desired ? State.DEGRADED : State.BLOCKED;
    } else if (managed.service().deployments().size() > 1 || managed.latest().isInProgress()) {
      return State.DEPLOYING;
    }
    return running < desired ? State.DEGRADED : State.STEADY;
  }

  /** A crash loop need not lack tasks: its own run for a moment, and older ones may still run. */
  private boolean isCrashing() {
    ServiceDeployment latest = managed.latest();
    return waitReason instanceof WaitReason.Failing
        || (latest.isInProgress() && latest.failures().consecutive() > (running < desired ? 0 : 1));
  }
}
