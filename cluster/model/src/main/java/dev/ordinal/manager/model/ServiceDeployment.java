package dev.ordinal.manager.model;

import dev.ordinal.common.Internal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An entry in the deployment history of a service: the attempt to move its tasks to a revision.
 *
 * @param sources the IDs of the revisions that were in use when it began
 * @param limits those of the service, as long as this was its latest deployment
 * @param circuitBreaker likewise
 * @param outcome everything that schedulers change
 */
@Internal
public record ServiceDeployment(
    ServiceRevision target,
    List<String> sources,
    Service.DeploymentConfiguration limits,
    CircuitBreaker circuitBreaker,
    Outcome outcome) {
  public ServiceDeployment {
    sources = Lists.copyOrEmpty(sources);
  }

  /**
   * The statuses of ECS that occur here. A stop or a rollback begins as soon as it is requested.
   */
  public enum Status {
    IN_PROGRESS,
    SUCCESSFUL,
    STOPPED,
    ROLLBACK_IN_PROGRESS,
    ROLLBACK_SUCCESSFUL,
    ROLLBACK_FAILED
  }

  /** Why a deployment did not succeed. */
  public enum Cause {
    /** A newer deployment replaced it. */
    REPLACED,
    /** Too many of its tasks failed. */
    CIRCUIT_BREAKER,
    /** A user stopped it. */
    USER
  }

  /**
   * How far a deployment has come.
   *
   * @param cause null: it is in progress or was successful
   * @param failures of the tasks of the target revision
   */
  public record Outcome(
      Status status,
      @Nullable Cause cause,
      @Nullable String statusReason,
      Moment updatedAt,
      Failures failures,
      @Nullable Rollback rollback) {}

  /**
   * The return to an earlier revision.
   *
   * @param revision its ID
   * @param failures of the tasks that were started for the rollback
   */
  public record Rollback(String revision, String reason, Moment startedAt, Failures failures) {}

  /**
   * Counts failed tasks. The counts outlive the records of stopped tasks.
   *
   * @param consecutive the failures of tasks that were created after the last healthy one
   * @param countedThrough the order ID at which the last counted task stopped
   * @param lastHealthyMillis when the last healthy task was created; 0: there was none
   */
  public record Failures(int total, int consecutive, long countedThrough, long lastHealthyMillis) {
    public static final Failures NONE = new Failures(0, 0, 0, 0);
  }

  static ServiceDeployment begun(
      ServiceRevision target,
      List<String> sources,
      Service.DeploymentConfiguration limits,
      CircuitBreaker circuitBreaker) {
    return new ServiceDeployment(
        target,
        sources,
        limits,
        circuitBreaker,
        new Outcome(Status.IN_PROGRESS, null, null, target.createdAt(), Failures.NONE, null));
  }

  /** The ID of its target revision, which is also that of the {@link Deployment}. */
  public String id() {
    return target.id();
  }

  public Status status() {
    return outcome.status;
  }

  /** Whether the deployment or its rollback is in progress. */
  public boolean isInProgress() {
    return status() == Status.IN_PROGRESS || status() == Status.ROLLBACK_IN_PROGRESS;
  }

  /** Whether the circuit breaker or a user has ended the move to the target revision. */
  public boolean hasFailed() {
    return outcome.cause == Cause.CIRCUIT_BREAKER || outcome.cause == Cause.USER;
  }

  /** The failures of what is in progress: those of the rollback, if there is one. */
  public Failures failures() {
    return outcome.rollback == null ? outcome.failures : outcome.rollback.failures;
  }

  /** When what is in progress began. */
  public Moment since() {
    return outcome.rollback == null ? target.createdAt() : outcome.rollback.startedAt;
  }

  /** Replaces {@link #failures}. */
  ServiceDeployment with(Failures failures) {
    Rollback back = outcome.rollback;
    return with(
        new Outcome(
            outcome.status,
            outcome.cause,
            outcome.statusReason,
            outcome.updatedAt,
            back == null ? failures : outcome.failures,
            back == null
                ? null
                : new Rollback(back.revision, back.reason, back.startedAt, failures)));
  }

  /** Marks it successful, or its rollback if it has one. */
  ServiceDeployment completed(Moment now) {
    Rollback back = outcome.rollback;
    return back == null
        ? with(new Outcome(Status.SUCCESSFUL, null, null, now, outcome.failures, null))
        : ended(Status.ROLLBACK_SUCCESSFUL, Cause.CIRCUIT_BREAKER, back.reason, now);
  }

  /** Gives it a final status. An earlier cause stays. */
  ServiceDeployment ended(Status status, Cause cause, String reason, Moment now) {
    Cause first = outcome.cause == null ? cause : outcome.cause;
    return with(new Outcome(status, first, reason, now, outcome.failures, outcome.rollback));
  }

  ServiceDeployment rollingBack(String revision, Cause cause, String reason, Moment now) {
    Rollback back = new Rollback(revision, reason, now, Failures.NONE);
    return with(
        new Outcome(Status.ROLLBACK_IN_PROGRESS, cause, reason, now, outcome.failures, back));
  }

  ServiceDeployment with(Service.DeploymentConfiguration others, CircuitBreaker breaker) {
    return new ServiceDeployment(target, sources, others, breaker, outcome);
  }

  private ServiceDeployment with(Outcome other) {
    return new ServiceDeployment(target, sources, limits, circuitBreaker, other);
  }
}
