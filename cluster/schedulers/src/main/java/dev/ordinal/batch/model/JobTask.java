package dev.ordinal.batch.model;

import org.jspecify.annotations.Nullable;

/**
 * One of the tasks of a job. It may be started several times.
 *
 * @param task the ID of its last start; null: none yet
 * @param place the ID of the instance of its last start
 * @param starts the number of starts
 * @param failures the number of failures
 */
public record JobTask(
    State state, @Nullable String task, @Nullable String place, int starts, int failures) {
  static final JobTask NEW = new JobTask(State.WAITING, null, null, 0, 0);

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

  JobTask started(String id, String instance) {
    return new JobTask(State.STARTED, id, instance, starts + 1, failures);
  }

  /** It runs on this instance, as the one that was planned had no room. */
  public JobTask at(String instance) {
    return new JobTask(state, task, instance, starts, failures);
  }

  public JobTask succeeded() {
    return new JobTask(State.SUCCEEDED, task, place, starts, failures);
  }

  public JobTask failed() {
    return new JobTask(State.WAITING, task, place, starts, failures + 1);
  }

  /** It has stopped as requested. */
  public JobTask waiting() {
    return new JobTask(State.WAITING, task, place, starts, failures);
  }

  JobTask stopping() {
    return state == State.STARTED
        ? new JobTask(State.STOPPING, task, place, starts, failures)
        : this;
  }

  /** It must be restarted because another task of its gang has failed. */
  JobTask anew(int failuresOfGang) {
    JobTask stopped = stopping();
    State next = stopped.is(State.STOPPING) ? State.STOPPING : State.WAITING;
    return new JobTask(next, task, place, starts, failuresOfGang);
  }
}
