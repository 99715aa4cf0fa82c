package dev.ordinal.services.plan;

import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.manager.model.Task;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;

/**
 * Judges the health of tasks. Container health checks decide where they run. Any other task is
 * healthy once it has run for a while ("DeploymentConfiguration", minimumHealthyPercent, in the API
 * of Amazon ECS).
 *
 * @param healthyAfter how long that is
 * @param checkTime the longest time that a task's health checks need for their first result; empty:
 *     it has none, or its agent does not run them
 */
public record Health(
    Moment now, Duration healthyAfter, Function<Task, Optional<Duration>> checkTime) {
  /** The value of ECS. */
  public static final Duration HEALTHY_AFTER = Duration.ofSeconds(40);

  /** The stop reason of an unhealthy task, in the wording of ECS. */
  public static final String FAILED_CONTAINER_CHECKS = "Task failed container health checks";

  /** The stop reason of a task that fails a check from outside, likewise. */
  public static final String FAILED_BALANCER_CHECKS = "Task failed ELB health checks";

  /** A task that runs for this long has started well. */
  static final long BEGUN_MILLIS = 10_000;

  /** A task that is not running after this long will probably never run. */
  private static final long STARTUP_MILLIS = 60_000;

  /** For tasks without health checks. */
  public Health(Moment now, Duration healthyAfter) {
    this(now, healthyAfter, _ -> Optional.empty());
  }

  /** Whether the task is running and passes its health checks, if it has any. */
  public boolean isReady(Task task) {
    return task.isRunning() && passesChecks(task);
  }

  private boolean passesChecks(Task task) {
    return switch (task.progress().healthStatus()) {
      case HEALTHY -> true;
      case UNHEALTHY -> false;
      case UNKNOWN -> checkTime.apply(task).isEmpty();
    };
  }

  /**
   * Whether the task is running and healthy, so that an older one may stop for it. A default check
   * knows too little about a program to shorten the wait.
   */
  public boolean isHealthy(Task task) {
    return isReady(task)
        && ((task.progress().healthStatus() == HealthStatus.HEALTHY
                && !ServerChecks.hasDefault(task))
            || ranMillis(task) >= healthyAfter.toMillis());
  }

  /** Whether the task fails its health checks after its grace period, and must be replaced. */
  boolean isUnhealthy(Task task, Duration grace) {
    return task.progress().healthStatus() == HealthStatus.UNHEALTHY
        && ranMillis(task) >= grace.toMillis()
        && task.progress().startedAt() != null;
  }

  /** Whether the task should be healthy by now and is not. */
  boolean isLate(Task task) {
    long age = now.millis() - task.createdAt().millis();
    return !isHealthy(task) && age >= healthyAfter.toMillis() + STARTUP_MILLIS;
  }

  private static boolean wasStoppedAsUnhealthy(Task task) {
    return task.progress().isStopped() && task.progress().hasFailedChecks();
  }

  /**
   * Whether the task was stopped as unhealthy, or ended too soon. One that finished its work and
   * exited with 0 did not fail.
   */
  boolean hasFailed(Task task) {
    return wasStoppedAsUnhealthy(task)
        || (task.progress().hasEndedByItself()
            && (!hasBegun(task) || (!wasHealthy(task) && !AttemptEnd.of(task).isSuccess())));
  }

  /** Whether the task shows that its deployment works. */
  boolean hasProvedItself(Task task) {
    if (!task.progress().isStopped()) {
      return isHealthy(task);
    }
    boolean isDone = AttemptEnd.of(task).isSuccess();
    return hasBegun(task) && !wasStoppedAsUnhealthy(task) && (isDone || wasHealthy(task));
  }

  /**
   * Whether a stopped task ran long enough, and passed its health checks to the end. An agent
   * resets HEALTHY to UNKNOWN when a container exits, but keeps UNHEALTHY. So a task has passed if
   * it ran for longer than its checks need for a result, and is not UNHEALTHY.
   */
  private boolean wasHealthy(Task task) {
    long ran = ranMillis(task);
    return ran >= healthyAfter.toMillis()
        && switch (task.progress().healthStatus()) {
          case HEALTHY -> true;
          case UNHEALTHY -> false;
          case UNKNOWN -> ran >= checkTime.apply(task).orElse(Duration.ZERO).toMillis();
        };
  }

  boolean hasBegun(Task task) {
    return ranMillis(task) >= BEGUN_MILLIS;
  }

  /** Never negative, although the clocks of managers and schedulers differ. */
  long ranMillis(Task task) {
    Moment started = task.progress().startedAt();
    Moment stopped = task.progress().stoppedAt();
    if (started == null) {
      return 0;
    }
    return Math.max(0, (stopped == null ? now : stopped).millis() - started.millis());
  }
}
