package dev.ordinal.bench.placement;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.DoubleAdder;
import java.util.concurrent.atomic.LongAdder;
import org.HdrHistogram.Histogram;
import org.HdrHistogram.Recorder;

/** What the schedulers of one run have done. Thread-safe. */
public final class PlacementTally {
  private static final int DIGITS = 3;

  private final Recorder nanos = new Recorder(DIGITS);
  private final LongAdder refused = new LongAdder();
  private final LongAdder skipped = new LongAdder();
  private final LongAdder decisions = new LongAdder();
  private final DoubleAdder allocations = new DoubleAdder();
  private final SkipBudget skips = new SkipBudget();
  private final AtomicLong pausedNanos = new AtomicLong();

  /**
   * How hard schedulers competed, in shares from 0 to 1.
   *
   * @param refused of all attempts to place a task
   * @param skipped of all tasks: those that fitted on no node
   * @param allocation of the scarcest resource, as the mean over all decisions
   */
  public record Contention(double refused, double skipped, double allocation) {
    /** A store that skips more has had easier work than the others. */
    public static final double SKIPPED_MAX = 0.01;
  }

  /** The time of each placement in nanoseconds, including its refused attempts. */
  public record Taken(Histogram latencies, Contention contention) {}

  /** The clock for latencies, in nanoseconds. It stands still while the schedulers pause. */
  long now() {
    return System.nanoTime() - pausedNanos.get();
  }

  public void paused(long pauseNanos) {
    pausedNanos.addAndGet(pauseNanos);
  }

  SkipBudget skips() {
    return skips;
  }

  void decided(double allocation) {
    decisions.increment();
    allocations.add(allocation);
  }

  void placed(long latencyNanos) {
    nanos.recordValue(latencyNanos);
  }

  void refused(int attempts) {
    refused.add(attempts);
  }

  void skipped() {
    skipped.increment();
  }

  /** What has happened since the last call. */
  public Taken take() {
    Histogram latencies = nanos.getIntervalHistogram();
    long placed = latencies.getTotalCount();
    return new Taken(
        latencies,
        new Contention(
            share(refused.sumThenReset(), placed),
            share(skipped.sumThenReset(), placed),
            allocations.sumThenReset() / Math.max(1, decisions.sumThenReset())));
  }

  private static double share(long part, long rest) {
    return (double) part / Math.max(1, part + rest);
  }
}
