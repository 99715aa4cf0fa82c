package dev.ordinal.batch.model;

import org.jspecify.annotations.Nullable;

/**
 * One of the tasks of a job. It may be started several times.
 *
 * @param task the ID of its last start; null: none yet
 * @param starts the number of starts
 * @param failures the number of failures
 */
public record JobTask(State state, @Nullable String task, int starts, int failures) {
  static final JobTask NEW = new JobTask(State.WAITING, null, 0, 0);

  /** The state of a task. */
  public enum State {
    /** It must be started. */
    WAITING,
    STARTED,
    /** It is being stopped. If the job continues, it will be started again. */
    STOPPING,
    SUCCEEDED
  }

  public boolean is(State other) {
    return state == other;
  }

  /** Whether it uses room on its instance, as far as is known. */
  public boolean isPresent() {
    return is(State.STARTED) || is(State.STOPPING);
  }

  JobTask started(String id) {
    return new JobTask(State.STARTED, id, starts + 1, failures);
  }

  public JobTask succeeded() {
    return new JobTask(State.SUCCEEDED, task, starts, failures);
  }

  public JobTask failed() {
    return new JobTask(State.WAITING, task, starts, failures + 1);
  }

  /** It has stopped as requested. */
  public JobTask waiting() {
    return new JobTask(State.WAITING, task, starts, failures);
  }

  public JobTask stopping() {
    return state == State.STARTED ? new JobTask(State.STOPPING, task, starts, failures) : this;
  }

  /** It must be restarted because another task of its gang has failed. */
  JobTask anew(int failuresOfGang) {
    JobTask stopped = stopping();
    State next = stopped.is(State.STOPPING) ? State.STOPPING : State.WAITING;
    return new JobTask(next, task, starts, failuresOfGang);
  }
}
