package dev.ordinal.testkit;

import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobRequestBuilder;
import dev.ordinal.engine.work.WorkOptions;
import dev.ordinal.manager.model.WorkOption;
import java.time.Duration;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A job to submit. It has the defaults of {@code ordinal batch submit}, and is immutable. {@link
 * SimulatedJobs#submit} checks its values.
 */
public final class JobSpec {
  private final Supplier<JobRequestBuilder> fields;
  private final WorkOptions options;

  private JobSpec(Supplier<JobRequestBuilder> fields, WorkOptions options) {
    this.fields = fields;
    this.options = options;
  }

  /**
   * Returns a job whose tasks start independently of each other.
   *
   * @param definition {@code FAMILY}, {@code FAMILY:REVISION} or an ARN
   * @param count the number of tasks, 1 to 10,000
   */
  public static JobSpec of(String definition, int count) {
    return new JobSpec(() -> JobRequest.builder("", definition).count(count), WorkOptions.NONE);
  }

  /** Returns a job whose tasks start together or not at all. */
  public static JobSpec gang(String definition, int count) {
    return of(definition, count).with(job -> job.gang(true));
  }

  /** Returns a job whose tasks fail alone. */
  public static JobSpec array(String definition, int count) {
    return of(definition, count).with(job -> job.options(JobOptions.NONE.withArray(true)));
  }

  /** Lets it start only when another job has succeeded. */
  public JobSpec after(String job) {
    return after(new Dependency(job, false));
  }

  private JobSpec after(Dependency more) {
    return with(job -> {
      JobOptions known = Objects.requireNonNullElse(job.options(), JobOptions.NONE);
      return job.options(
          known.withDependencies(
              Stream.concat(known.dependencies().stream(), Stream.of(more)).toList()));
    });
  }

  /** Lets each task of an array wait for the task with its number in another array. */
  public JobSpec afterEach(String array) {
    return after(new Dependency(array, true));
  }

  /** Sets its rank among jobs of equal precedence. The higher one wins. The default is 0. */
  public JobSpec withPriority(int value) {
    return with(job -> job.priority(value));
  }

  /** Sets its rank among the tasks of all schedulers, from 0 to 1,000. The default is 100. */
  public JobSpec withPrecedence(int value) {
    return with(job -> job.precedence(value));
  }

  /** Sets the share that it counts towards. The default is {@code default}. */
  public JobSpec withShare(String name) {
    return with(job -> job.share(name));
  }

  /** Names the scheduler that places it. The default is that of its share. */
  public JobSpec withScheduler(String name) {
    return with(WorkOption.SCHEDULER, name);
  }

  /** Adds a tag, which a custom scheduler can read. */
  public JobSpec withTag(String key, String value) {
    return with(job ->
        job.options(
            Objects.requireNonNullElse(job.options(), JobOptions.NONE)
                .tagged(ImmutableSortedMap.of(key, value))));
  }

  /** Sets how often a failed task is started again. The default is 0. */
  public JobSpec withRetries(int count) {
    return with(job -> job.retries(count));
  }

  /**
   * Sets the time after its submission at which it is stopped. By default it has no deadline.
   *
   * @throws IllegalArgumentException unless the time is a whole number of seconds, at least 1
   */
  public JobSpec withDeadline(Duration time) {
    long seconds = SimulatedJobs.wholeSeconds("a deadline", time, 1);
    return with(job -> job.deadlineSeconds(seconds));
  }

  /**
   * Sets how long each attempt may run. One that is stopped for that uses up a retry.
   *
   * @throws IllegalArgumentException unless the time is a whole number of seconds, at least 1
   */
  public JobSpec withTimeLimit(Duration time) {
    return with(WorkOption.TIME_LIMIT, SimulatedJobs.wholeSeconds("a time limit", time, 1));
  }

  /**
   * Sets for how long the agent of a task may be cut off before the task starts elsewhere. The
   * default is that of {@link SimulatedLimits#setLostAfter}.
   *
   * @throws IllegalArgumentException unless the time is a whole number of seconds, at least 60
   */
  public JobSpec withLostAfter(Duration time) {
    return with(WorkOption.LOST_AFTER, SimulatedJobs.wholeSeconds("the time", time, 1));
  }

  /** Runs at most one of its tasks on an instance at a time. */
  public JobSpec withDistinctInstance() {
    return with(WorkOption.DISTINCT_INSTANCE, true);
  }

  /** Keeps a gang on instances with one value of this attribute, such as a rack. */
  public JobSpec withSameAttribute(String name) {
    return with(WorkOption.SAME_ATTRIBUTE, name);
  }

  /**
   * Sets an option of all kinds of work by its name in a job file, such as {@code timeLimit}.
   *
   * @throws IllegalArgumentException if the name or the value is not valid
   */
  public JobSpec withOption(String name, String value) {
    return with(
        WorkOption.ofField(name)
            .orElseThrow(() ->
                new IllegalArgumentException(
                    "there is no option '%s', only %s"
                        .formatted(name, WorkOption.names(WorkOption::field)))),
        value);
  }

  private JobSpec with(WorkOption option, Object value) {
    return new JobSpec(fields, options.with(option, value));
  }

  private JobSpec with(UnaryOperator<JobRequestBuilder> change) {
    return new JobSpec(() -> change.apply(fields.get()), options);
  }

  JobRequest request(String cluster) {
    return fields.get().cluster(cluster).build().with(options);
  }
}
