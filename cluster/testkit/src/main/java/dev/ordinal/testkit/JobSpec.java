package dev.ordinal.testkit;

import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Precedence;
import dev.ordinal.manager.model.TaskLimits;
import dev.ordinal.scheduler.chain.Topology;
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
  private final Times times;

  private record Tasks(String definition, int count, boolean isGang, Topology topology) {}

  private record Times(long deadlineSeconds, TaskLimits limits) {}

  private JobSpec(
      Tasks tasks, int priority, int precedence, String share, int retries, Times times) {
    this.tasks = tasks;
    this.priority = priority;
    this.precedence = precedence;
    this.share = share;
    this.retries = retries;
    this.times = times;
  }

  /**
   * Returns a job whose tasks start independently of each other.
   *
   * @param definition {@code FAMILY}, {@code FAMILY:REVISION} or an ARN
   * @param count the number of tasks, 1 to 10,000
   */
  public static JobSpec of(String definition, int count) {
    return withDefaults(new Tasks(definition, count, false, Topology.ANY));
  }

  /** Returns a job whose tasks start together or not at all. */
  public static JobSpec gang(String definition, int count) {
    return withDefaults(new Tasks(definition, count, true, Topology.ANY));
  }

  private static JobSpec withDefaults(Tasks tasks) {
    return new JobSpec(
        tasks, 0, Precedence.JOB, Entitlement.DEFAULT_SHARE, 0, new Times(0, TaskLimits.NONE));
  }

  /** Sets its rank among jobs of equal precedence. The higher one wins. The default is 0. */
  public JobSpec withPriority(int value) {
    return new JobSpec(tasks, value, precedence, share, retries, times);
  }

  /** Sets its rank among the tasks of all schedulers, from 0 to 1,000. The default is 100. */
  public JobSpec withPrecedence(int value) {
    return new JobSpec(tasks, priority, value, share, retries, times);
  }

  /** Sets the share that it counts towards. The default is {@code default}. */
  public JobSpec withShare(String name) {
    return new JobSpec(tasks, priority, precedence, name, retries, times);
  }

  /** Sets how often a failed task is started again. The default is 0. */
  public JobSpec withRetries(int count) {
    return new JobSpec(tasks, priority, precedence, share, count, times);
  }

  /**
   * Sets the time after its submission at which it is stopped. By default it has no deadline.
   *
   * @throws IllegalArgumentException unless the time is a whole number of seconds, at least 1
   */
  public JobSpec withDeadline(Duration time) {
    long seconds = SimulatedJobs.wholeSeconds("a deadline", time, 1);
    return with(new Times(seconds, times.limits));
  }

  /**
   * Sets how long each attempt may run. One that is stopped for that uses up a retry.
   *
   * @throws IllegalArgumentException unless the time is a whole number of seconds, at least 1
   */
  public JobSpec withTimeLimit(Duration time) {
    return with(new TaskLimits(SimulatedJobs.wholeSeconds("a time limit", time, 1), null));
  }

  /**
   * Sets for how long the agent of a task may be cut off before the task starts elsewhere. The
   * default is that of {@link SimulatedLimits#setLostAfter}.
   *
   * @throws IllegalArgumentException unless the time is a whole number of seconds, at least 60
   */
  public JobSpec withLostAfter(Duration time) {
    return with(new TaskLimits(null, SimulatedJobs.wholeSeconds("the time", time, 1)));
  }

  /** Runs at most one of its tasks on an instance at a time. */
  public JobSpec withDistinctInstance() {
    return with(tasks.topology.withDistinctInstance());
  }

  /** Keeps a gang on instances with one value of this attribute, such as a rack. */
  public JobSpec withSameAttribute(String name) {
    return with(tasks.topology.withSameAttribute(name));
  }

  private JobSpec with(Topology topology) {
    Tasks placed = new Tasks(tasks.definition, tasks.count, tasks.isGang, topology);
    return new JobSpec(placed, priority, precedence, share, retries, times);
  }

  private JobSpec with(TaskLimits more) {
    return with(new Times(times.deadlineSeconds, more.or(times.limits)));
  }

  private JobSpec with(Times other) {
    return new JobSpec(tasks, priority, precedence, share, retries, other);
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
        times.deadlineSeconds,
        new TaskSettings(null, null, null, null, null, null, tasks.topology),
        precedence,
        times.limits,
        null);
  }
}
