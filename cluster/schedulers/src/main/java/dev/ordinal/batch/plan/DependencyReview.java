package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.JobTask.State;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.model.Moment;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * Holds the queued tasks of a slice while their dependencies have not succeeded, and releases them
 * then.
 *
 * @param slices finds a slice of another job by its index, also after that job was deleted
 */
public record DependencyReview(
    JobState state, BiFunction<Job.Id, Integer, Optional<Slice>> slices) {
  /** Returns the slice as it is {@code now}. Its job is ending if a whole dependency has failed. */
  public Slice of(Slice before, Moment now) {
    Job job = before.job();
    if (!job.isOpen() || !job.request().optionsOrNone().holdsTasks() || !before.hasQueued()) {
      return before;
    }
    List<Dependency> open =
        job.request().optionsOrNone().dependencies().stream()
            .filter(each -> !hasSucceeded(job, each))
            .toList();
    Slice slice = releaseByIndex(before.with(job.withWaitsFor(open)), now);
    if (open.stream().allMatch(Dependency::sameIndex)) {
      return slice;
    }
    Slice held = slice.map(part -> part.isQueued() ? part.in(State.HELD) : part);
    return open.stream()
        .filter(each -> !each.sameIndex())
        .flatMap(each -> failure(job, each, now).stream())
        .reduce(End::orEarlier)
        .map(held::ending)
        .orElse(held);
  }

  private Optional<Slice> find(Job job, Dependency dependency, int index) {
    return job.idOf(dependency).flatMap(id -> slices.apply(id, index));
  }

  /** Returns whether a whole dependency has succeeded. If it is gone, the last review counts. */
  private boolean hasSucceeded(Job job, Dependency dependency) {
    return find(job, dependency, 0)
        .map(other -> other.job().hasSucceeded())
        .orElseGet(() -> !job.waitsFor().contains(dependency));
  }

  private Optional<End> failure(Job job, Dependency dependency, Moment now) {
    String subject = "its dependency " + dependency.job();
    Optional<Slice> other = find(job, dependency, 0);
    return other.isEmpty()
        ? Optional.of(new End(End.Result.FAILED, subject + " was deleted", now))
        : other
            .get()
            .job()
            .outcome()
            .map(end ->
                new End(
                    End.Result.FAILED,
                    subject + " has ended as " + end.result(),
                    sinceQueued(end.at())));
  }

  private Slice releaseByIndex(Slice before, Moment now) {
    Job job = before.job();
    List<Optional<Slice>> arrays =
        job.waitsFor().stream()
            .filter(Dependency::sameIndex)
            .map(each ->
                find(job, each, before.index())
                    .filter(other -> other.job().request().count() == job.request().count()))
            .toList();
    List<JobTask> parts = new ArrayList<>();
    for (int number : before.numbers(_ -> true)) {
      List<JobTask> awaited = new ArrayList<>();
      arrays.forEach(array ->
          awaited.add(
              array.map(other -> peer(other, number)).orElseGet(() -> JobTask.NEW.dropped(now))));
      if (job.request().optionsOrNone().sequential() && number > 0) {
        awaited.add(parts.isEmpty() ? state.part(number - 1) : parts.getLast());
      }
      JobTask part = before.part(number);
      parts.add(part.isQueued() ? after(part, awaited, now) : part);
    }
    return before.with(parts);
  }

  /**
   * Returns a task of another array. It counts as failed if that array has ended without its
   * success.
   */
  private static JobTask peer(Slice other, int number) {
    JobTask part = other.part(number);
    boolean isSettled =
        part.is(State.SUCCEEDED) || (part.is(State.FAILED) && part.endedAt().isPresent());
    return isSettled ? part : other.job().outcome().map(end -> part.dropped(end.at())).orElse(part);
  }

  private JobTask after(JobTask queued, List<JobTask> awaited, Moment now) {
    if (awaited.stream().allMatch(each -> each.is(State.SUCCEEDED))) {
      return queued.withState(State.WAITING);
    }
    return awaited.stream()
        .filter(each -> each.is(State.FAILED))
        .map(each -> each.endedAt().orElse(now))
        .min(Comparator.comparingLong(Moment::millis))
        .map(at -> queued.dropped(sinceQueued(at)))
        .orElseGet(() -> queued.in(State.HELD));
  }

  private Moment sinceQueued(Moment time) {
    return new Moment(Math.max(time.millis(), state.job().queuedAt().millis()));
  }
}
