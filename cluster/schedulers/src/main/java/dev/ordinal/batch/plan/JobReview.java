package dev.ordinal.batch.plan;

import com.google.common.collect.Lists;
import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.JobTask.State;
import dev.ordinal.batch.model.RetryRule;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.attempt.Attempts;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Updates a slice of a job from the state of its tasks. It reviews a gang as one, and any other
 * task as a gang of one. {@link Attempts} decides what follows an attempt.
 *
 * @param tasks finds tasks by ID; those that stopped long ago may be gone
 */
public record JobReview(
    JobState state, TaskDefinition definition, Function<String, Optional<Task>> tasks) {
  /**
   * The tasks of a gang after their review.
   *
   * @param failure why they get no further attempt
   */
  private record Reviewed(List<JobTask> parts, @Nullable String failure) {}

  /** Returns the slice as it is {@code now}. Its job may have ended then. */
  public Slice of(Slice before, Moment now) {
    Job job = before.job();
    if (job.isOver()) {
      return before.stopped();
    }
    if (hasMainNodeSucceeded(before)) {
      return before
          .with(
              before.parts().stream()
                  .map(part ->
                      part.is(State.STARTED) && breaksGang(part)
                          ? part.in(State.FAILED)
                          : continued(part, now))
                  .toList())
          .ended(new End(End.Result.SUCCEEDED, "", now));
    }
    List<JobTask> parts = new ArrayList<>();
    String failure = null;
    int size = job.wish().gang() ? before.parts().size() : 1;
    for (List<JobTask> gang : Lists.partition(before.parts(), size)) {
      Reviewed after = review(gang, now);
      if (after.failure != null && job.wish().optionsOrNone().array()) {
        parts.add(after.parts.getFirst().in(State.FAILED));
        continue;
      } else if (after.failure != null) {
        int number = before.index() * Slice.TASKS_MAX + parts.size() + culprit(gang);
        failure = "task %d %s".formatted(number, after.failure);
      }
      parts.addAll(after.parts);
    }
    Slice slice = before.with(parts);
    JobState whole = state.with(slice);
    int succeeded = whole.count(State.SUCCEEDED);
    if (succeeded == job.wish().count()) {
      return slice.ended(new End(End.Result.SUCCEEDED, "", now));
    } else if (succeeded + whole.count(State.FAILED) == job.wish().count()) {
      return slice.ended(new End(End.Result.FAILED, failuresOf(whole), now));
    } else if (failure != null) {
      return slice.ended(new End(End.Result.FAILED, failure, now));
    } else if (now.millis() >= job.deadlineMillis()) {
      String reason =
          "not done %d s after it was submitted".formatted(job.wish().deadlineSeconds());
      return slice.ended(new End(End.Result.LATE, reason, now));
    }
    return slice;
  }

  /** In AWS Batch, the other nodes serve the main one, and are stopped at its end. */
  private boolean hasMainNodeSucceeded(Slice slice) {
    JobRequest wish = slice.job().wish();
    return wish.gang()
        && wish.optionsOrNone().batch() != null
        && slice.part(0).isPresent()
        && task(slice.part(0)).filter(task -> end(task).isSuccess()).isPresent();
  }

  private static String failuresOf(JobState array) {
    List<Integer> failed =
        array
            .slices()
            .flatMap(slice -> slice.numbers(part -> part.is(State.FAILED)).stream())
            .toList();
    String text =
        "%d of %d tasks failed: %s"
            .formatted(
                failed.size(),
                array.job().wish().count(),
                Phrases.some(failed.stream().map(String::valueOf).toList()));
    long unstarted = failed.stream().filter(number -> array.part(number).starts() == 0).count();
    List<String> others = array.job().waitsFor().stream().map(Dependency::job).toList();
    return unstarted == 0 || others.isEmpty()
        ? text
        : "%s; %d never started because of the dependency %s"
            .formatted(text, unstarted, Phrases.some(others));
  }

  /**
   * A broken gang is judged only when all its tasks have stopped. The first to fail may just have
   * missed another one, whose machine has died.
   */
  private Reviewed review(List<JobTask> gang, Moment now) {
    if (gang.stream().noneMatch(this::breaksGang)) {
      return new Reviewed(gang.stream().map(part -> continued(part, now)).toList(), null);
    } else if (gang.stream().anyMatch(this::isLive)) {
      return new Reviewed(
          gang.stream()
              .map(part -> part.in(isLive(part) ? State.STOPPING : State.WAITING))
              .toList(),
          null);
    }
    JobTask first = gang.getFirst();
    List<AttemptEnd> ends = ends(gang);
    // Release 0.4.0 has counted a failure before it stopped the others.
    if (ends.isEmpty() || first.attempts().total() >= first.starts()) {
      return new Reviewed(waiting(gang, first.attempts(), null), null);
    }
    return switch (first.attempts().after(AttemptEnd.ofGang(ends), retries(gang))) {
      case Attempts.Succeeded() ->
          new Reviewed(gang.stream().map(part -> part.in(State.SUCCEEDED)).toList(), null);
      case Attempts.Retry(Attempts counted, Duration pause) ->
          new Reviewed(
              waiting(
                  gang,
                  counted,
                  pause.isZero() ? null : new Moment(now.millis() + pause.toMillis())),
              null);
      case Attempts.Failed(Attempts counted, String reason) ->
          new Reviewed(waiting(gang, counted, null), reason);
    };
  }

  /** Returns 0 if a rule forbids a retry of this failure. */
  private int retries(List<JobTask> gang) {
    JobRequest wish = state.job().wish();
    return task(gang.get(culprit(gang)))
            .map(task -> RetryRule.allow(wish.optionsOrNone().retryRules(), task, definition))
            .orElse(true)
        ? wish.retries()
        : 0;
  }

  private static List<JobTask> waiting(
      List<JobTask> gang, Attempts counted, @Nullable Moment until) {
    return gang.stream().map(part -> part.waiting(counted, until)).toList();
  }

  /** A preempted task breaks its gang at once, so that the others free their room too. */
  private boolean breaksGang(JobTask part) {
    return switch (part.state()) {
      case WAITING, SUCCEEDED, HELD, FAILED -> false;
      case STOPPING -> true;
      case STARTED ->
          task(part)
              .map(task ->
                  task.progress().isStopped()
                      ? !end(task).isSuccess()
                      : task.progress().wasPreempted())
              .orElse(true);
    };
  }

  private JobTask continued(JobTask part, Moment now) {
    return part.is(State.STARTED) && !isLive(part) ? part.in(State.SUCCEEDED) : part.resumedAt(now);
  }

  private boolean isLive(JobTask part) {
    return part.isPresent() && task(part).filter(task -> !task.progress().isStopped()).isPresent();
  }

  /** Those that the scheduler has stopped come last, because they explain nothing. */
  private List<AttemptEnd> ends(List<JobTask> gang) {
    return gang.stream()
        .flatMap(part -> end(part).stream())
        .sorted(Comparator.comparing(end -> end.description().startsWith(Job.STOPPED_BY_SCHEDULER)))
        .toList();
  }

  /** A task that was told to stop and is forgotten has not failed. */
  private Optional<AttemptEnd> end(JobTask part) {
    return task(part)
        .map(this::end)
        .or(() -> Optional.of(AttemptEnd.UNKNOWN).filter(_ -> !part.is(State.STOPPING)));
  }

  /** Returns the place in the gang of the task whose end has decided. */
  private int culprit(List<JobTask> gang) {
    Optional<AttemptEnd> decisive = Optional.of(AttemptEnd.ofGang(ends(gang)));
    return Math.max(0, gang.stream().map(this::end).toList().indexOf(decisive));
  }

  private AttemptEnd end(Task task) {
    return AttemptEnd.of(task, _ -> Optional.of(definition));
  }

  private Optional<Task> task(JobTask part) {
    return Optional.ofNullable(part.task()).flatMap(tasks);
  }
}
