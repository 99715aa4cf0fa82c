package dev.ordinal.testkit;

import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Precedence;
import java.time.Duration;
import java.util.List;

/**
 * A job to submit. It has the defaults of {@code ordinal batch submit}, and is immutable. {@link
 * SimulatedJobs#submit} checks its values.
 */
public final class JobSpec {
  private final Tasks tasks;
  private final int priority;
  private final int precedence;
  private final String share;
  private final int retries;
  private final long deadlineSeconds;

  private record Tasks(String definition, int count, boolean isGang) {}

  private JobSpec(
      Tasks tasks, int priority, int precedence, String share, int retries, long deadlineSeconds) {
    this.tasks = tasks;
    this.priority = priority;
    this.precedence = precedence;
    this.share = share;
    this.retries = retries;
    this.deadlineSeconds = deadlineSeconds;
  }

  /**
   * Returns a job whose tasks start independently of each other.
   *
   * @param definition {@code FAMILY}, {@code FAMILY:REVISION} or an ARN
   * @param count the number of tasks, 1 to 10,000
   */
  public static JobSpec of(String definition, int count) {
    return withDefaults(new Tasks(definition, count, false));
  }

  /** Returns a job whose tasks start together or not at all. */
  public static JobSpec gang(String definition, int count) {
    return withDefaults(new Tasks(definition, count, true));
  }

  private static JobSpec withDefaults(Tasks tasks) {
    return new JobSpec(tasks, 0, Precedence.JOB, Entitlement.DEFAULT_SHARE, 0, 0);
  }

  /** Sets its rank among jobs of equal precedence. The higher one wins. The default is 0. */
  public JobSpec withPriority(int value) {
    return new JobSpec(tasks, value, precedence, share, retries, deadlineSeconds);
  }

  /** Sets its rank among the tasks of all schedulers, from 0 to 1,000. The default is 100. */
  public JobSpec withPrecedence(int value) {
    return new JobSpec(tasks, priority, value, share, retries, deadlineSeconds);
  }

  /** Sets the share that it counts towards. The default is {@code default}. */
  public JobSpec withShare(String name) {
    return new JobSpec(tasks, priority, precedence, name, retries, deadlineSeconds);
  }

  /** Sets how often a failed task is started again. The default is 0. */
  public JobSpec withRetries(int count) {
    return new JobSpec(tasks, priority, precedence, share, count, deadlineSeconds);
  }

  /**
   * Sets the time after its submission at which it is stopped. By default it has no deadline.
   *
   * @throws IllegalArgumentException unless the time is a whole number of seconds, at least 1
   */
  public JobSpec withDeadline(Duration time) {
    long seconds = SimulatedJobs.wholeSeconds("a deadline", time, 1);
    return new JobSpec(tasks, priority, precedence, share, retries, seconds);
  }

  JobRequest request(String cluster) {
    return new JobRequest(
        cluster,
        tasks.definition(),
        List.of(),
        tasks.count(),
        tasks.isGang(),
        priority,
        share,
        retries,
        deadlineSeconds,
        null,
        precedence);
  }
}
