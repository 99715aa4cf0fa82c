package dev.ordinal.batch.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonInclude.Include;
import dev.ordinal.manager.attempt.Attempts;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import io.soabase.recordbuilder.core.RecordBuilder;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One of the tasks of a job. It may be started several times. The row has its {@link Attempts} as
 * single fields, and its pause as no state of its own, so that all releases can read it.
 *
 * @param task the ID of its last start; null if there was none, or its row is no longer needed
 * @param starts the number of starts
 * @param pausedUntil null: it waits only for capacity, if it waits
 * @param exit how its last attempt has ended, or why it never started; null: not yet
 * @param cancellation null unless somebody has asked for the end of this task alone
 * @param attainedMillis the service of its ended attempts; only counted for a custom scheduler
 */
@RecordBuilder
public record JobTask(
    State state,
    @Nullable String task,
    int starts,
    int failures,
    @JsonInclude(Include.NON_DEFAULT) int faults,
    @JsonInclude(Include.NON_DEFAULT) int preemptions,
    @Nullable Moment pausedUntil,
    @Nullable Exit exit,
    @Nullable Cancellation cancellation,
    @JsonInclude(Include.NON_DEFAULT) long attainedMillis)
    implements JobTaskBuilder.With {
  public static final JobTask NEW = JobTaskBuilder.builder().state(State.WAITING).build();

  static final JobTask HELD = NEW.in(State.HELD);

  /**
   * The state of a task.
   *
   * <ul>
   *   <li>HELD becomes WAITING when its dependencies succeed, and FAILED when one fails.
   *   <li>WAITING becomes STARTED when it gets capacity, and HELD when a dependency is rerun.
   *   <li>STARTED becomes STOPPING when its gang breaks, it is cancelled, or its job is ending.
   *   <li>Both become SUCCEEDED, WAITING or FAILED when the attempt has stopped.
   * </ul>
   */
  public enum State {
    /** It must be started. */
    WAITING,
    STARTED,
    /** It is being stopped. If the job continues, it will be started again. */
    STOPPING,
    SUCCEEDED,
    /** It waits for another job. */
    HELD,
    /** It gets no further attempt, unless its job is retried. */
    FAILED
  }

  public boolean is(State other) {
    return state == other;
  }

  /** Whether it uses capacity on its instance, as far as is known. */
  public boolean isPresent() {
    return is(State.STARTED) || is(State.STOPPING);
  }

  /** Whether it must be started, and does not pause. */
  public boolean isReady() {
    return is(State.WAITING) && pausedUntil == null;
  }

  public Attempts attempts() {
    return new Attempts(failures, faults, preemptions);
  }

  JobTask started(String id) {
    return with()
        .state(State.STARTED)
        .task(id)
        .starts(starts + 1)
        .pausedUntil(null)
        .exit(null)
        .build();
  }

  public JobTask in(State next) {
    return with().state(next).pausedUntil(null).build();
  }

  /** Returns its attained service with its last attempt, which has stopped or was told to. */
  public long attainedMillisWith(Task last) {
    Moment stopping = last.progress().times().stoppingAt();
    Moment end = stopping == null ? last.progress().stoppedAt() : stopping;
    return !isPresent() || end == null
        ? attainedMillis
        : attainedMillis + Math.max(0, end.millis() - last.createdAt().millis());
  }

  /** Returns what the archive keeps of it. The ID of its last start can be derived. */
  JobTask archived() {
    return in(isPresent() ? State.WAITING : state)
        .with()
        .task(null)
        .attainedMillis(0)
        .exit(exit == null ? null : exit.withAt(null))
        .build();
  }

  public JobTask stopping() {
    return state == State.STARTED ? in(State.STOPPING) : this;
  }

  /** Returns the task that waits after these attempts. {@code until} is null without a pause. */
  public JobTask waiting(Attempts counted, @Nullable Moment until) {
    return with()
        .state(State.WAITING)
        .failures(counted.failures())
        .faults(counted.faults())
        .preemptions(counted.preemptions())
        .pausedUntil(until)
        .build();
  }

  /** Returns the task without its pause, if that is over. */
  public JobTask resumedAt(Moment now) {
    return pausedUntil != null && pausedUntil.millis() <= now.millis() ? in(state) : this;
  }

  /** Whether it has yet to start, or to start again. */
  public boolean isQueued() {
    return is(State.WAITING) || is(State.HELD);
  }

  /** Returns the queued task that is given up at this time. */
  public JobTask dropped(Moment at) {
    return in(State.FAILED).withExit(exit == null ? new Exit(at, null, null) : exit.withAt(at));
  }

  /** Returns the time of its exit, if that is known. */
  public Optional<Moment> endedAt() {
    return Optional.ofNullable(exit).map(Exit::at);
  }

  JobTask withoutReasons() {
    return with().exit(exit == null ? null : exit.withReason(null)).cancellation(null).build();
  }
}
