package dev.ordinal.blox.model;

import dev.ordinal.manager.model.Moment;
import java.util.List;

/**
 * The deployment of a task definition to all instances of an environment.
 *
 * @param id the {@code startedBy} of its tasks
 * @param token the token of the request that started it
 * @param failedInstances ARNs of the instances that have no capacity for the daemon, or where it
 *     keeps failing
 */
public record DaemonDeployment(
    String id,
    String token,
    String taskDefinition,
    Status status,
    List<String> failedInstances,
    Moment createdAt) {
  public DaemonDeployment {
    failedInstances = List.copyOf(failedInstances);
  }

  /** The status of a deployment. It never goes back. */
  public enum Status {
    /** No scheduler has handled it yet. */
    PENDING,
    RUNNING,
    /**
     * The daemon ran on every instance with capacity, and new instances get it too. Or another
     * deployment has replaced this one.
     */
    COMPLETED
  }

  boolean isCompleted() {
    return status == Status.COMPLETED;
  }

  /** Returns the deployment with the findings of a scheduler. */
  DaemonDeployment found(boolean isUnderway, List<String> failed) {
    Status now = isCompleted() || !isUnderway ? Status.COMPLETED : Status.RUNNING;
    return new DaemonDeployment(id, token, taskDefinition, now, failed, createdAt);
  }
}
