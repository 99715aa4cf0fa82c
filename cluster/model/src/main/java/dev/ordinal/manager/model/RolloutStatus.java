package dev.ordinal.manager.model;

/**
 * How far a {@link Deployment} has come, as {@code DescribeServices} shows it. The reasons have the
 * wording of ECS, which tools search for.
 */
public record RolloutStatus(State rolloutState, String rolloutStateReason, int failedTasks) {
  /** The state of a rollout. */
  public enum State {
    IN_PROGRESS,
    COMPLETED,
    FAILED
  }

  /** The status of one of the deployments of {@code service}. */
  public static RolloutStatus of(ManagedService service, String deployment) {
    ServiceDeployment latest = service.latest();
    ServiceDeployment.Rollback rollback = latest.outcome().rollback();
    if (rollback != null && rollback.revision().equals(deployment)) {
      return ofRollback(latest, rollback);
    }
    ServiceDeployment own = service.details().deployment(deployment).orElseThrow();
    ServiceDeployment.Outcome outcome = own.outcome();
    int failed = outcome.failures().total();
    return switch (outcome.cause()) {
      case null ->
          own.isInProgress() ? inProgress(deployment, failed) : completed(deployment, failed);
      case REPLACED ->
          new RolloutStatus(State.IN_PROGRESS, String.valueOf(outcome.statusReason()), failed);
      case CIRCUIT_BREAKER ->
          new RolloutStatus(
              State.FAILED, "ECS deployment circuit breaker: tasks failed to start.", failed);
      case USER -> new RolloutStatus(State.FAILED, "ECS deployment stopped by user.", failed);
    };
  }

  private static RolloutStatus ofRollback(
      ServiceDeployment latest, ServiceDeployment.Rollback rollback) {
    int failed = rollback.failures().total();
    if (latest.status() == ServiceDeployment.Status.ROLLBACK_SUCCESSFUL) {
      return completed(rollback.revision(), failed);
    } else if (!latest.isInProgress()) {
      String reason = String.valueOf(latest.outcome().statusReason());
      return new RolloutStatus(State.FAILED, reason, failed);
    }
    String who =
        latest.outcome().cause() == ServiceDeployment.Cause.USER
            ? "stopped by user"
            : "circuit breaker";
    return new RolloutStatus(
        State.IN_PROGRESS,
        "ECS deployment %s: rolling back to deploymentId %s.".formatted(who, rollback.revision()),
        failed);
  }

  private static RolloutStatus inProgress(String id, int failed) {
    return new RolloutStatus(
        State.IN_PROGRESS, "ECS deployment %s in progress.".formatted(id), failed);
  }

  private static RolloutStatus completed(String id, int failed) {
    return new RolloutStatus(State.COMPLETED, "ECS deployment %s completed.".formatted(id), failed);
  }
}
