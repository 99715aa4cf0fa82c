package dev.ordinal.batch.model;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.pcollections.TreePMap;

/** A job with all its tasks. It is immutable, and counts them without looking at each. */
public final class JobState {
  /** The most groups of equal tasks whose reasons still fit into one row. */
  private static final int PACKED_WITH_REASONS_MAX = 500;

  private final Job job;

  /**
   * The slices that have started something or have dependencies, so a waiting job is small whatever
   * its size.
   */
  private final TreePMap<Integer, Slice> begun;

  /** Those of them in which no task waits. */
  private final BitSet settled;

  private final Counts counts;

  private record Counts(
      int started, int stopping, int succeeded, int failures, int paused, int held, int failed) {
    static final Counts NONE = new Counts(0, 0, 0, 0, 0, 0, 0);

    Counts plus(Slice slice, int sign) {
      return new Counts(
          started + sign * slice.count(JobTask.State.STARTED),
          stopping + sign * slice.count(JobTask.State.STOPPING),
          succeeded + sign * slice.count(JobTask.State.SUCCEEDED),
          failures + sign * slice.failures(),
          paused + sign * slice.pauses().size(),
          held + sign * slice.count(JobTask.State.HELD),
          failed + sign * slice.count(JobTask.State.FAILED));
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
    JobState state = new JobState(job, TreePMap.empty(), new BitSet(0), Counts.NONE);
    boolean hasBegun =
        job.packed() != null
            || job.request().optionsOrNone().holdsTasks()
            || Collections.frequency(job.parts(), JobTask.NEW) < job.parts().size();
    for (int index = 0; hasBegun && index < job.sliceCount(); index++) {
      state = state.with(Slice.of(job, index));
    }
    return state;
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
    if (!job.isLarge()) {
      return job;
    }
    List<Job.EqualTasks> packed = pack(parts());
    return job.withPacked(
        packed.size() <= PACKED_WITH_REASONS_MAX
            ? packed
            : pack(parts().map(JobTask::withoutReasons)));
  }

  private static List<Job.EqualTasks> pack(Stream<JobTask> parts) {
    List<Job.EqualTasks> packed = new ArrayList<>();
    for (JobTask part : parts.map(JobTask::archived).toList()) {
      boolean goesOn = !packed.isEmpty() && packed.getLast().each().equals(part);
      packed.add(new Job.EqualTasks(part, goesOn ? packed.removeLast().count() + 1 : 1));
    }
    return packed;
  }

  /** Returns all its tasks, by number. */
  public Stream<JobTask> parts() {
    return slices().flatMap(slice -> slice.parts().stream());
  }

  public Stream<Slice> slices() {
    return IntStream.range(0, job.sliceCount()).mapToObj(this::slice);
  }

  public JobTask part(int number) {
    return slice(number / Slice.TASKS_MAX).part(number);
  }

  public Slice slice(int index) {
    Slice known = begun.get(index);
    return known == null ? Slice.of(job, index) : new Slice(job, index, known.parts());
  }

  /** The slices that have started a task, or wait for other jobs. */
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
      case WAITING ->
          job.request().count() - present() - counts.succeeded - counts.held - counts.failed;
      case STARTED -> counts.started;
      case STOPPING -> counts.stopping;
      case SUCCEEDED -> counts.succeeded;
      case HELD -> counts.held;
      case FAILED -> counts.failed;
    };
  }

  /** How many of its waiting tasks pause before their next attempt. */
  public int paused() {
    return counts.paused;
  }

  /** How many tasks use capacity. Stopping ones do until they have stopped. */
  public int present() {
    return counts.started + counts.stopping;
  }

  /** How often its tasks have failed, including those that were started again. */
  public int failures() {
    return counts.failures;
  }

  public Status status() {
    End end = job.outcome().orElse(null);
    if (end == null) {
      return (job.isOpen() ? counts.started : present()) > 0 ? Status.RUNNING : Status.WAITING;
    }
    return switch (end.result()) {
      case SUCCEEDED -> Status.SUCCEEDED;
      case FAILED -> Status.FAILED;
      case CANCELLED -> Status.CANCELLED;
      case LATE -> Status.LATE;
    };
  }
}
