package dev.ordinal.batch.model;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import org.pcollections.TreePMap;

/** A job with all its tasks. It is immutable, and counts them without looking at each. */
public final class JobState {
  private final Job job;

  /** Only those that have started something, so a waiting job is small whatever its size. */
  private final TreePMap<Integer, Slice> begun;

  /** Those of them in which no task waits. */
  private final BitSet settled;

  private final Counts counts;

  private record Counts(int started, int stopping, int succeeded, int failures, int paused) {
    static final Counts NONE = new Counts(0, 0, 0, 0, 0);

    Counts plus(Slice slice, int sign) {
      return new Counts(
          started + sign * slice.count(JobTask.State.STARTED),
          stopping + sign * slice.count(JobTask.State.STOPPING),
          succeeded + sign * slice.count(JobTask.State.SUCCEEDED),
          failures + sign * slice.failures(),
          paused + sign * slice.pauses().size());
    }
  }

  /** What lists show. */
  public enum Status {
    WAITING,
    RUNNING,
    SUCCEEDED,
    FAILED,
    CANCELLED,
    LATE
  }

  private JobState(Job job, TreePMap<Integer, Slice> begun, BitSet settled, Counts counts) {
    this.job = job;
    this.begun = begun;
    this.settled = settled;
    this.counts = counts;
  }

  /** The job as its own row shows it. Add the stored slices of a large one by {@link #with}. */
  public static JobState of(Job job) {
    Job.Totals totals = job.totals();
    Counts counts =
        totals == null ? Counts.NONE : new Counts(0, 0, totals.succeeded(), totals.failures(), 0);
    JobState fresh = new JobState(job, TreePMap.empty(), new BitSet(0), counts);
    boolean hasBegun = Collections.frequency(job.parts(), JobTask.NEW) < job.parts().size();
    return hasBegun ? fresh.with(Slice.of(job, 0)) : fresh;
  }

  /** Replaces a slice, and takes the job's row from it. */
  public JobState with(Slice slice) {
    Slice old = begun.get(slice.index());
    BitSet nowSettled = (BitSet) settled.clone();
    nowSettled.set(slice.index(), slice.waiting().isEmpty());
    Counts others = old == null ? counts : counts.plus(old, -1);
    return new JobState(
        slice.job(), begun.plus(slice.index(), slice), nowSettled, others.plus(slice, 1));
  }

  public Job job() {
    return job;
  }

  /** Returns the one row that the archive keeps of the job. */
  public Job archived() {
    return new Job(
        job.name(),
        job.wish(),
        job.submittedAt(),
        job.position(),
        job.parts(),
        job.end(),
        job.isLarge() ? new Job.Totals(counts.succeeded, counts.failures) : null);
  }

  public Slice slice(int index) {
    Slice known = begun.get(index);
    return known == null ? Slice.of(job, index) : new Slice(job, index, known.parts());
  }

  /** The slices that have started a task. */
  public List<Slice> begun() {
    return begun.isEmpty() ? List.of() : begun.keySet().stream().map(this::slice).toList();
  }

  /** The numbers of the first waiting tasks, at most {@code most}. */
  public List<Integer> waiting(int most) {
    List<Integer> numbers = new ArrayList<>();
    int index = settled.nextClearBit(0);
    while (index < job.sliceCount() && numbers.size() < most) {
      numbers.addAll(slice(index).waiting());
      index = settled.nextClearBit(index + 1);
    }
    return numbers.subList(0, Math.min(most, numbers.size()));
  }

  public int count(JobTask.State state) {
    return switch (state) {
      case WAITING -> job.wish().count() - present() - counts.succeeded;
      case STARTED -> counts.started;
      case STOPPING -> counts.stopping;
      case SUCCEEDED -> counts.succeeded;
    };
  }

  /** How many of its waiting tasks pause before their next attempt. */
  public int paused() {
    return counts.paused;
  }

  /** How many tasks use room. Stopping ones do until they have stopped. */
  public int present() {
    return counts.started + counts.stopping;
  }

  /** How often its tasks have failed, including those that were started again. */
  public int failures() {
    return counts.failures;
  }

  public Status status() {
    End end = job.end();
    if (end == null) {
      return counts.started > 0 ? Status.RUNNING : Status.WAITING;
    }
    return switch (end.result()) {
      case SUCCEEDED -> Status.SUCCEEDED;
      case FAILED -> Status.FAILED;
      case CANCELLED -> Status.CANCELLED;
      case LATE -> Status.LATE;
    };
  }
}
