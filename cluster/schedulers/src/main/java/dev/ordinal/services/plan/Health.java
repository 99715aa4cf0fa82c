package dev.ordinal.services.plan;

import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import java.time.Duration;

/**
 * Judges the health of tasks. Containers have no health checks, so a task is healthy once it has
 * run for a while ("DeploymentConfiguration", minimumHealthyPercent, in the API of Amazon ECS).
 *
 * @param healthyAfter how long that is
 */
public record Health(Moment now, Duration healthyAfter) {
  /** The value of ECS. */
  public static final Duration HEALTHY_AFTER = Duration.ofSeconds(40);

  /** A task that runs for this long has started well. */
  static final long BEGUN_MILLIS = 10_000;

  /** A task that is not running after this long will probably never run. */
  private static final long STARTUP_MILLIS = 60_000;

  /** Whether the task is running and healthy. */
  public boolean isHealthy(Task task) {
    return task.isRunning() && ranMillis(task) >= healthyAfter.toMillis();
  }

  /** Whether the task should be healthy by now and is not. */
  boolean isLate(Task task) {
    long age = now.millis() - task.createdAt().millis();
    return !isHealthy(task) && age >= healthyAfter.toMillis() + STARTUP_MILLIS;
  }

  /** Whether the task ended too soon. One that finished its work and exited with 0 did not. */
  boolean hasFailed(Task task) {
    return task.progress().hasEndedByItself()
        && (!hasBegun(task) || (ranMillis(task) < healthyAfter.toMillis() && !hasSucceeded(task)));
  }

  /** Whether the task shows that its deployment works. */
  boolean hasProvedItself(Task task) {
    if (!task.progress().isStopped()) {
      return isHealthy(task);
    }
    boolean isDone = task.progress().hasEndedByItself() && hasSucceeded(task);
    return hasBegun(task) && (isDone || ranMillis(task) >= healthyAfter.toMillis());
  }

  boolean hasBegun(Task task) {
    return ranMillis(task) >= BEGUN_MILLIS;
  }

  private static boolean hasSucceeded(Task task) {
    return task.progress().containers().stream()
        .allMatch(container -> Integer.valueOf(0).equals(container.exitCode()));
  }

  long ranMillis(Task task) {
    Moment started = task.progress().startedAt();
    Moment stopped = task.progress().stoppedAt();
    if (started == null) {
      return 0;
    }
    return (stopped == null ? now : stopped).millis() - started.millis();
  }
}
