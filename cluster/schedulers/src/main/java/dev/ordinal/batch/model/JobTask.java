package dev.ordinal.batch.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.ordinal.manager.attempt.Attempts;
import dev.ordinal.manager.model.Moment;
import org.jspecify.annotations.Nullable;

/**
 * One of the tasks of a job. It may be started several times. The row has its {@link Attempts} as
 * single fields, and its pause as no state of its own, so that all releases can read it.
 *
 * @param task the ID of its last start; null: none yet
 * @param starts the number of starts
 * @param pausedUntil null: it waits only for room, if it waits
 */
public record JobTask(
    State state,
    @Nullable String task,
    int starts,
    int failures,
    @JsonInclude(Include.NON_DEFAULT) int faults,
    @JsonInclude(Include.NON_DEFAULT) int preemptions,
    @Nullable Moment pausedUntil) {
  static final JobTask NEW = new JobTask(State.WAITING, null, 0, 0, 0, 0, null);

  static final JobTask HELD = NEW.in(State.HELD);

  /** The state of a task. */
  public enum State {
    /** It must be started. */
    WAITING,
    STARTED,
    /** It is being stopped. If the job continues, it will be started again. */
    STOPPING,
    SUCCEEDED,
    /** It waits for another job. */
    HELD,
    /** It gets no further attempt, and the rest of its array goes on. */
    FAILED
  }

  public boolean is(State other) {
    return state == other;
  }

  /** Whether it uses room on its instance, as far as is known. */
  public boolean isPresent() {
    return is(State.STARTED) || is(State.STOPPING);
  }

  /** Whether it must be started, and does not pause. */
  boolean isReady() {
    return is(State.WAITING) && pausedUntil == null;
  }

  public Attempts attempts() {
    return new Attempts(failures, faults, preemptions);
  }

  JobTask started(String id) {
    return new JobTask(State.STARTED, id, starts + 1, failures, faults, preemptions, null);
  }

  public JobTask in(State next) {
    return new JobTask(next, task, starts, failures, faults, preemptions, null);
  }

  /** Returns what the archive keeps of it. The ID of its last start can be derived. */
  JobTask archived() {
    return new JobTask(
        isPresent() ? State.WAITING : state, null, starts, failures, faults, preemptions, null);
  }

  public JobTask stopping() {
    return state == State.STARTED ? in(State.STOPPING) : this;
  }

  /** Returns the task that waits after these attempts. {@code until} is null without a pause. */
  public JobTask waiting(Attempts counted, @Nullable Moment until) {
    return new JobTask(
        State.WAITING,
        task,
        starts,
        counted.failures(),
        counted.faults(),
        counted.preemptions(),
        until);
  }

  /** Returns the task without its pause, if that is over. */
  public JobTask resumedAt(Moment now) {
    return pausedUntil != null && pausedUntil.millis() <= now.millis() ? in(state) : this;
  }
}
