package dev.ordinal.manager.model;

/**
 * A version of a service: the task definition that its tasks have, or will get.
 *
 * @param id the {@code startedBy} of its tasks
 */
public record Deployment(
    String id,
    Status status,
    String taskDefinition,
    int desiredCount,
    Moment createdAt,
    Moment updatedAt) {
  /** The role of a deployment. */
  public enum Status {
    /** The newest deployment, which all tasks should belong to. */
    PRIMARY,
    /** An older deployment that still has tasks, or will get some if the newest one fails. */
    ACTIVE
  }

  /** Creates a new deployment. IDs of later deployments sort before those of earlier ones. */
  static Deployment begun(String taskDefinition, int desiredCount, Moment now) {
    String id = "ecs-svc/" + (Long.MAX_VALUE - now.millis());
    return new Deployment(id, Status.PRIMARY, taskDefinition, desiredCount, now, now);
  }

  Deployment with(Status other, int count, Moment now) {
    return new Deployment(id, other, taskDefinition, count, createdAt, now);
  }
}
