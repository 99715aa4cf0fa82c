package dev.ordinal.testkit;

import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;

/**
 * The state of a job at one moment.
 *
 * @param waiting the tasks that have yet to start, or to start again
 * @param started the tasks that are placed and not told to stop
 * @param succeeded the tasks that have exited with 0
 * @param failures how often its tasks have failed; a preemption or a fault of the machine is no
 *     failure
 */
public record JobProgress(Status status, int waiting, int started, int succeeded, int failures) {
  /** The status that {@code ordinal batch list} shows. */
  public enum Status {
    WAITING,
    RUNNING,
    SUCCEEDED,
    /** One of its tasks has failed too often. */
    FAILED,
    CANCELLED,
    /** It was not done before its deadline. */
    LATE
  }

  static JobProgress of(JobState job) {
    Status status =
        switch (job.status()) {
          case WAITING -> Status.WAITING;
          case RUNNING -> Status.RUNNING;
          case SUCCEEDED -> Status.SUCCEEDED;
          case FAILED -> Status.FAILED;
          case CANCELLED -> Status.CANCELLED;
          case LATE -> Status.LATE;
        };
    return new JobProgress(
        status,
        job.count(JobTask.State.WAITING) + job.count(JobTask.State.HELD),
        job.count(JobTask.State.STARTED),
        job.count(JobTask.State.SUCCEEDED),
        job.failures());
  }
}
