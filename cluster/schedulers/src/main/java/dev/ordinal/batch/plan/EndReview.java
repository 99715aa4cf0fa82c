package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Dependency;
import dev.ordinal.batch.model.End;
import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.JobRequest;
import dev.ordinal.batch.model.JobState;
import dev.ordinal.batch.model.JobTask;
import dev.ordinal.batch.model.JobTask.State;
import dev.ordinal.batch.model.Slice;
import dev.ordinal.manager.diagnosis.Phrases;
import dev.ordinal.manager.model.Moment;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether and how a run ends. The earliest of three times counts: the end of its last task,
 * a failure or cancellation, and its deadline. So it does not matter when a scheduler looks.
 *
 * @param stored the job before the change under review
 */
public record EndReview(JobState stored) {
  /** Returns a changed slice with the end that its job has {@code now}. */
  public Slice of(Slice slice, Moment now) {
    Job job = slice.job();
    JobState whole = stored.with(slice);
    Optional<End> completion = completion(whole, now);
    End end =
        Stream.of(completion, Optional.ofNullable(job.end()), lateness(job, now))
            .flatMap(Optional::stream)
            .reduce(End::orEarlier)
            .orElse(null);
    if (end == null || job.isOver()) {
      return slice;
    }
    // Another scheduler may start tasks in other slices, until the job's row forbids it.
    boolean knowsAllStarts = !job.isLarge() || !stored.job().isOpen() || completion.isPresent();
    if (whole.present() > 0 || !knowsAllStarts) {
      return slice.ending(end);
    }
    Moment at = lastExit(whole).filter(last -> last.millis() > end.at().millis()).orElse(end.at());
    return slice.with(job.with().end(end.withAt(at)).ending(false).build());
  }

  /** Returns the end of a job whose tasks have all come to an end of their own. */
  private static Optional<End> completion(JobState whole, Moment now) {
    JobRequest request = whole.job().request();
    int failed = request.optionsOrNone().array() ? whole.count(State.FAILED) : 0;
    if (whole.count(State.SUCCEEDED) + failed < request.count()
        || (!whole.job().isOpen() && whole.parts().anyMatch(EndReview::wasAborted))) {
      return Optional.empty();
    }
    Moment at = lastExit(whole).orElse(now);
    return Optional.of(
        failed == 0
            ? new End(End.Result.SUCCEEDED, "", at)
            : new End(End.Result.FAILED, failuresOf(whole), at));
  }

  /** Returns whether the end of its job has stopped a task. */
  private static boolean wasAborted(JobTask part) {
    return part.cancellation() == null
        && part.exit() != null
        && part.exit().wasStoppedByScheduler();
  }

  private static Optional<Moment> lastExit(JobState whole) {
    return whole
        .parts()
        .flatMap(part -> part.endedAt().stream())
        .max(Comparator.comparingLong(Moment::millis));
  }

  private static Optional<End> lateness(Job job, Moment now) {
    if (now.millis() < job.deadlineMillis()) {
      return Optional.empty();
    }
    String reason =
        "not done %d s after it was submitted".formatted(job.request().deadlineSeconds());
    return Optional.of(new End(End.Result.LATE, reason, new Moment(job.deadlineMillis())));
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
                array.job().request().count(),
                Phrases.some(failed.stream().map(String::valueOf).toList()));
    long unstarted = failed.stream().filter(number -> array.part(number).starts() == 0).count();
    List<String> others = array.job().waitsFor().stream().map(Dependency::job).toList();
    return unstarted == 0 || others.isEmpty()
        ? text
        : "%s; %d never started because of the dependency %s"
            .formatted(text, unstarted, Phrases.some(others));
  }
}
