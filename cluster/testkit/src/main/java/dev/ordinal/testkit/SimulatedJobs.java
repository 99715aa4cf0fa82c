package dev.ordinal.testkit;

import dev.ordinal.batch.JobRows;
import dev.ordinal.batch.Jobs;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.Queue;
import dev.ordinal.batch.model.SchedulerName;
import dev.ordinal.batch.policy.JobPolicy;
import dev.ordinal.manager.catalog.Archive;
import dev.ordinal.manager.model.Task;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The job queue of a {@link SimulatedCluster}. Its methods do what {@code ordinal batch} does. The
 * job scheduler acts on a change when time passes.
 */
public final class SimulatedJobs {
  private final SimulatedCluster cluster;
  private final Managers managers;
  private final Jobs jobs;

  SimulatedJobs(SimulatedCluster cluster, Managers managers) {
    this.managers = managers;
    this.cluster = cluster;
    this.jobs = new Jobs(cluster.store(), cluster::now);
  }

  /**
   * Adds a job to the queue.
   *
   * @throws IllegalArgumentException if the name or a value of the job is not valid
   * @throws dev.ordinal.manager.model.EcsException if the name is taken, or the task definition
   *     does not exist
   */
  public void submit(String name, JobSpec job) {
    jobs.submit(name, job.request(cluster.name()));
  }

  /**
   * Cancels a job and stops its tasks. A job that has ended stays as it is.
   *
   * @throws IllegalArgumentException if there is no such job
   */
  public void cancel(String name) {
    jobs.cancelAll(List.of(find(name)), Jobs.Progress.NONE);
  }

  /**
   * Returns the present state of a job. No time passes.
   *
   * @throws IllegalArgumentException if there is no such job
   */
  public JobProgress progress(String name) {
    return JobProgress.of(find(name));
  }

  /**
   * Returns the tasks of a job, also those that have stopped. No time passes.
   *
   * @throws IllegalArgumentException if there is no such job
   */
  public List<Task> tasks(String name) {
    Job job = find(name).job();
    return cluster.tasks().stream().filter(task -> task.group().equals(job.group())).toList();
  }

  /**
   * Starts a custom scheduler, which calls the managers when time passes. Another call with the
   * same name starts another copy. An exception of the policy or a malformed plan fails the test.
   */
  public SimulatedScheduler schedule(String name, JobPolicy policy) {
    return schedule(name, () -> policy);
  }

  /** The same for a policy with state: each start gets a new one. */
  public SimulatedScheduler schedule(String name, Supplier<JobPolicy> policy) {
    return cluster.launch(
        SchedulerName.checkedCustom(name),
        new JobPolicyStarter(managers, cluster.name(), name, policy));
  }

  /** Sets the scheduler of a share's new jobs. The default is {@code jobs}, the shipped one. */
  public void setScheduler(String share, String scheduler) {
    change(old -> {
      SortedMap<String, String> schedulers = new TreeMap<>(old.schedulers());
      schedulers.put(share, scheduler);
      return old.withSchedulers(schedulers);
    });
  }

  /**
   * Gives waiting jobs to the shipped scheduler when theirs has been absent for this time.
   *
   * @throws IllegalArgumentException unless the time is a whole number of seconds, at least 1
   */
  public void setTakeoverAfter(Duration absence) {
    long seconds = wholeSeconds("the absence", absence, 1);
    change(old -> old.withTakeoverSeconds(seconds));
  }

  private JobState find(String name) {
    return JobRows.find(Archive.including(cluster.catalog()), name)
        .orElseThrow(() ->
            new IllegalArgumentException("there is no job %s; submit it first".formatted(name)));
  }

  /** Sets whether jobs may start while an earlier one does not fit. The default is true. */
  public void setBackfill(boolean isOn) {
    change(old -> old.withBackfill(isOn));
  }

  /**
   * Sets the age at which any work that does not fit reserves instances. The default is 60 s.
   *
   * @throws IllegalArgumentException unless the age is a whole number of seconds, at least 0
   */
  public void setPatience(Duration age) {
    long seconds = wholeSeconds("the patience", age, 0);
    change(old -> old.withPatienceSeconds(seconds));
  }

  /**
   * Sets whether a job preempts jobs of lower rank. The default is false. {@link
   * SimulatedShares#setPreemption} covers the tasks of all schedulers.
   */
  public void setPreemption(boolean isOn) {
    change(old -> old.withPreemption(isOn));
  }

  /**
   * Sets the weight of a share in the fair division of the cluster. The default is 1.
   *
   * @throws IllegalArgumentException if the weight is below 1
   */
  public void setWeight(String share, int weight) {
    change(old -> {
      SortedMap<String, Integer> weights = new TreeMap<>(old.weights());
      weights.put(share, weight);
      return old.withWeights(weights);
    });
  }

  private void change(UnaryOperator<Queue> change) {
    jobs.change(cluster.name(), change);
  }

  static long wholeSeconds(String what, Duration time, long secondsMin) {
    if (time.toNanosPart() != 0 || time.toSeconds() < secondsMin) {
      throw new IllegalArgumentException(
          "%s must be a whole number of seconds, %s or more, but was %s"
              .formatted(what, secondsMin, time));
    }
    return time.toSeconds();
  }
}
