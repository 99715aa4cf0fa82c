package dev.ordinal.batch.plan;

import com.google.common.collect.Lists;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Exit;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobOptions;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.JobTask.State;
import dev.ordinal.batch.model.RetryRule;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.attempt.AttemptEnd;
import dev.ordinal.manager.attempt.Attempts;
import dev.ordinal.manager.attempt.EndCause;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Updates a slice of a job from the state of its tasks. It reviews a gang as one, and any other
 * task as a gang of one. {@link Attempts} decides what follows an attempt.
 *
 * @param tasks finds tasks by ID. Managers keep a task until its job has recorded its end
 */
public record JobReview(
    JobState state, TaskDefinition definition, Function<String, Optional<Task>> tasks) {
  /**
   * The tasks of a gang after their review.
   *
   * @param failure why they get no further attempt
   */
  private record Reviewed(List<JobTask> parts, @Nullable String failure) {
    Reviewed(Stream<JobTask> parts) {
      this(parts.toList(), null);
    }
  }

  /** Returns the slice as it is {@code now}. Its job may have ended then. */
  public Slice of(Slice before, Moment now) {
    if (before.job().isOver()) {
      return before.stopped(); // Release 0.5.0 ended a job before its tasks.
    }
    JobRequest request = before.job().request();
    Slice slice =
        request.gang() && request.optionsOrNone().batch() != null
            ? reviewNodes(before, now)
            : reviewGangs(before, now);
    return new EndReview(state).of(slice, now);
  }

  /**
   * Reviews a gang of AWS Batch. Its other nodes serve the main one, and are stopped at its
   * success.
   */
  private Slice reviewNodes(Slice before, Moment now) {
    JobTask main = before.part(0);
    boolean hasExitedWell = main.isPresent() && end(main).filter(AttemptEnd::isSuccess).isPresent();
    if (hasExitedWell
        && (wasStoppedBefore(
                before, JobReview::isStopByCluster, withExit(main).endedAt().orElse(now))
            || hadTimedOut(before, now))) {
      return reviewGangs(before.stopped(), now);
    } else if (hasExitedWell || main.is(State.SUCCEEDED)) {
      Slice after = before.map(node -> hasStopped(node) ? endedAlone(node) : node);
      return after.ending(new End(End.Result.SUCCEEDED, "", after.part(0).endedAt().orElse(now)));
    }
    Slice slice = before;
    if (before.job().request().optionsOrNone().hasAmazonRules()) {
      for (int rank : before.numbers(node -> node.is(State.STARTED) && hasStopped(node))) {
        if (rank > 0 && end(before.part(rank)).filter(AttemptEnd::isInterruption).isEmpty()) {
          slice = slice.with(rank, endedAlone(before.part(rank)));
        }
      }
    }
    return reviewGangs(slice, now);
  }

  /**
   * Returns whether the cluster had begun to stop a node by then. The main node may answer the loss
   * of another with the exit code 0, before its own signal comes.
   */
  private boolean wasStoppedBefore(Slice gang, Predicate<AttemptEnd> cause, Moment mainEnd) {
    return gang.parts().stream()
        .flatMap(node -> task(node).stream())
        .filter(task -> cause.test(end(task)))
        .anyMatch(task -> {
          Moment stopping = task.progress().times().stoppingAt();
          return stopping == null || stopping.millis() <= mainEnd.millis();
        });
  }

  /** A timeout may be final, so the main node's exit counts here, and not its report. */
  private boolean hadTimedOut(Slice gang, Moment now) {
    Moment exit =
        task(gang.part(0)).map(main -> main.progress().times().executionStoppedAt()).orElse(now);
    return wasStoppedBefore(gang, end -> end.cause() == EndCause.LIMIT, exit);
  }

  private static boolean isStopByCluster(AttemptEnd end) {
    return end.isInterruption() || end.description().startsWith(Job.STOPPED_BY_SCHEDULER);
  }

  private JobTask endedAlone(JobTask node) {
    return withExit(node)
        .in(end(node).filter(JobReview::isOwnFailure).isPresent() ? State.FAILED : State.SUCCEEDED);
  }

  private Slice reviewGangs(Slice before, Moment now) {
    JobRequest request = before.job().request();
    List<JobTask> parts = new ArrayList<>();
    End failure = null;
    for (List<JobTask> gang :
        Lists.partition(before.parts(), request.gang() ? request.count() : 1)) {
      Reviewed after = review(gang.stream().map(this::withExit).toList(), now);
      if (after.failure != null && request.optionsOrNone().array()) {
        parts.add(after.parts.getFirst().in(State.FAILED));
        continue;
      } else if (after.failure != null) {
        int number = before.index() * Slice.TASKS_MAX + parts.size() + culprit(gang);
        Moment at = after.parts.get(culprit(gang)).endedAt().orElse(now);
        failure =
            new End(End.Result.FAILED, "task %d %s".formatted(number, after.failure), at)
                .orEarlier(failure);
      }
      parts.addAll(after.parts);
    }
    return failure == null ? before.with(parts) : before.with(parts).ending(failure);
  }

  /**
   * Reviews one gang. A broken one is judged only when all its tasks have stopped. The first to
   * fail may just have missed another one, whose machine has died.
   */
  private Reviewed review(List<JobTask> gang, Moment now) {
    if (gang.stream().noneMatch(this::breaksGang)) {
      return new Reviewed(gang.stream().map(part -> continued(part, now)));
    } else if (gang.stream().anyMatch(this::isLive)) {
      return new Reviewed(
          gang.stream().map(part -> part.in(isLive(part) ? State.STOPPING : State.WAITING)));
    }
    JobTask first = gang.getFirst();
    List<AttemptEnd> ends = ends(gang);
    if (!ends.isEmpty() && ends.stream().allMatch(AttemptEnd::isSuccess)) {
      return new Reviewed(gang.stream().map(this::succeeded));
    } else if (first.cancellation() != null
        || (!state.job().isOpen() && ends.stream().noneMatch(JobReview::isOwnFailure))) {
      return new Reviewed(gang.stream().map(part -> part.in(State.FAILED)));
    } else if (isBlameless(gang, ends) || first.attempts().total() >= first.starts()) {
      // Release 0.4.0 has counted a failure before it stopped the others.
      return new Reviewed(gang.stream().map(part -> part.waiting(first.attempts(), null)));
    }
    return judge(gang, AttemptEnd.ofGang(ends), now);
  }

  /**
   * A gang may have been stopped for a victim that had already ended. But the scheduler stops none
   * for nothing: if all its tasks have that reason, a user has given it.
   */
  private static boolean isBlameless(List<JobTask> gang, List<AttemptEnd> ends) {
    return ends.stream().noneMatch(JobReview::isOwnFailure)
        && (ends.size() < gang.size() || ends.stream().anyMatch(AttemptEnd::isSuccess));
  }

  private Reviewed judge(List<JobTask> gang, AttemptEnd end, Moment now) {
    return switch (gang.getFirst().attempts().after(end, retries(gang, end))) {
      case Attempts.Succeeded() -> new Reviewed(gang.stream().map(this::succeeded));
      case Attempts.Retry(Attempts counted, Duration pause) -> {
        long ended =
            gang.stream()
                .mapToLong(part -> part.endedAt().orElse(now).millis())
                .max()
                .orElseThrow();
        Moment until = pause.isZero() ? null : new Moment(ended + pause.toMillis());
        yield new Reviewed(gang.stream().map(part -> part.waiting(counted, until)));
      }
      case Attempts.Failed(Attempts counted, String reason) ->
          new Reviewed(gang.stream().map(part -> part.waiting(counted, null)).toList(), reason);
    };
  }

  /** Returns the retries of the job, or 0 if a rule forbids a retry of this failure. */
  private int retries(List<JobTask> gang, AttemptEnd end) {
    JobOptions options = state.job().request().optionsOrNone();
    boolean isFinal =
        (options.hasAmazonRules() && end.cause() == EndCause.LIMIT)
            || task(gang.get(culprit(gang)))
                .filter(task -> !RetryRule.allow(options.retryRules(), task, definition))
                .isPresent();
    return isFinal ? 0 : state.job().request().retries();
  }

  private static boolean failsAlone(AttemptEnd end) {
    return isOwnFailure(end)
        && !end.isInterruption()
        && !end.hasMachineFault()
        && end.cause() != EndCause.LIMIT;
  }

  private static boolean isOwnFailure(AttemptEnd end) {
    return !end.isSuccess() && !end.description().startsWith(Job.STOPPED_BY_SCHEDULER);
  }

  private JobTask withExit(JobTask part) {
    return hasStopped(part)
        ? task(part)
            .map(task -> withService(part, task).withExit(Exit.of(task, definition)))
            .orElse(part)
        : part;
  }

  private JobTask withService(JobTask part, Task stopped) {
    return state.job().customScheduler() == null
        ? part
        : part.withAttainedMillis(part.attainedMillisWith(stopped));
  }

  /** Marks a success. Only a gang needs the task again, if it breaks later. */
  private JobTask succeeded(JobTask part) {
    return part.in(State.SUCCEEDED).withTask(state.job().request().gang() ? part.task() : null);
  }

  private boolean hasStopped(JobTask part) {
    return part.isPresent() && !isLive(part);
  }

  /**
   * Returns whether a task ends the attempt of its gang. A preempted one does so at once, so that
   * the others free their capacity too.
   */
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
    return part.is(State.STARTED) && part.exit() != null ? succeeded(part) : part.resumedAt(now);
  }

  private boolean isLive(JobTask part) {
    return part.isPresent() && task(part).filter(task -> !task.progress().isStopped()).isPresent();
  }

  /**
   * Returns the ends of a gang. Those that the scheduler has stopped come last, because they
   * explain nothing. By Amazon's rules, the own failures of other nodes do not count.
   */
  private List<AttemptEnd> ends(List<JobTask> gang) {
    boolean mainDecides = state.job().request().optionsOrNone().hasAmazonRules();
    return IntStream.range(0, gang.size())
        .boxed()
        .flatMap(rank ->
            end(gang.get(rank))
                .filter(end -> rank == 0 || !mainDecides || !failsAlone(end))
                .stream())
        .sorted(Comparator.comparing(end -> end.description().startsWith(Job.STOPPED_BY_SCHEDULER)))
        .toList();
  }

  /** Returns the end of a task. One that was told to stop and is forgotten has not failed. */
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
