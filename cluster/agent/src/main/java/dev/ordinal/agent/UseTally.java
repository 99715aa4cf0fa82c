package dev.ordinal.agent;

import dev.ordinal.agent.gpu.GpuUse;
import dev.ordinal.agent.runtime.UseCounters;
import dev.ordinal.manager.channel.TaskUsage;
import dev.ordinal.manager.usage.TaskTotals;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Turns the samples of one task into its present use and its totals. For one thread at a time. */
final class UseTally {
  static final Duration PAUSE_MIN = Duration.ofMillis(250);

  /** The use of CPU is the mean over this time. */
  private static final long WINDOW_NANOS = TaskUsage.Samples.PAUSE.toNanos();

  /** A busy task is sampled whenever it is older by a tenth, so its end hides little. */
  private static final int AGE_DIVISOR = 10;

  /** A task that uses fewer CPU units than this is idle. */
  private static final long IDLE_UNITS = 10;

  /** A program takes about this much processor time only to exit. */
  private static final long EXIT_NANOS = 20_000_000;

  private static final long MIB = 1 << 20;

  private final long firstNanos;

  /** Whether the task ran before under another agent, whose samples are lost. */
  private final boolean isAdopted;

  private final List<Point> window = new ArrayList<>();
  private final Series memory = new Series();
  private final Series gpuMilli = new Series();
  private final Series gpuMemory = new Series();
  private Optional<GpuUse> gpuUse = Optional.empty();
  private long gpuNanos;
  private boolean hasSample;
  private boolean isPeakMissed;
  private long peakCpu;
  private long kernelPeakBytes;

  private record Point(long nanos, long cpuNanos) {
    long unitsSince(Point earlier) {
      return Math.round(
          (double) (cpuNanos - earlier.cpuNanos)
              * TaskTotals.UNITS_A_CORE
              / Math.max(1, nanos - earlier.nanos));
    }
  }

  /** The mean and the highest of values, each of which has held for some time. */
  private static final class Series {
    double sum;
    long nanos;
    long peak;

    void add(long value, long forNanos) {
      sum += (double) value * forNanos;
      nanos += forNanos;
      peak = Math.max(peak, value);
    }

    @Nullable Long mean() {
      return nanos == 0 ? null : Math.round(sum / nanos);
    }
  }

  UseTally(long nanos, boolean isAdopted) {
    this.firstNanos = nanos;
    this.gpuNanos = nanos;
    this.isAdopted = isAdopted;
    if (!isAdopted) {
      window.add(new Point(nanos, 0));
    }
  }

  /** Adds a sample of the running task. */
  void add(long nanos, UseCounters counters) {
    long held = nanos - (window.isEmpty() ? firstNanos : window.getLast().nanos);
    memory.add(Math.ceilDiv(counters.memoryBytes(), MIB), held);
    addTotals(nanos, counters);
  }

  /** Adds a sample of its GPUs. It stands for the time since the last one. */
  void addGpus(long nanos, GpuUse use) {
    if (use.milli() != null) {
      gpuMilli.add(use.milli(), nanos - gpuNanos);
    }
    gpuMemory.add(use.memoryMib(), nanos - gpuNanos);
    gpuUse = Optional.of(use);
    gpuNanos = nanos;
  }

  /** The present use of its GPUs; empty without a recent sample. */
  Optional<TaskUsage.OfGpus> gpus(long nanos) {
    return gpuUse
        .filter(_ -> nanos - gpuNanos < TaskUsage.Samples.AGE_MAX.toNanos())
        .map(use -> TaskUsage.OfGpus.of(use.milli(), use.memoryMib()));
  }

  /**
   * Returns the totals. What may have happened unseen in a long time after the last sample makes
   * them unknown.
   *
   * @param isFinal whether the kernel has counted the time through the end
   */
  TaskTotals end(long nanos, UseCounters counters, boolean isFinal) {
    Point seen = window.isEmpty() ? new Point(firstNanos, 0) : window.getLast();
    boolean isTailLong =
        nanos - seen.nanos > (nanos - firstNanos) / AGE_DIVISOR + PAUSE_MIN.toNanos();
    boolean hasWorked =
        counters.cpuNanos() - seen.cpuNanos > counters.cpuNanos() / AGE_DIVISOR + EXIT_NANOS;
    addTotals(nanos, counters);
    isPeakMissed = isTailLong && hasWorked && counters.peakBytes() == 0;
    return isTailLong && !isFinal ? TaskTotals.UNKNOWN : totals();
  }

  private void addTotals(long nanos, UseCounters counters) {
    hasSample = true;
    kernelPeakBytes = Math.max(kernelPeakBytes, counters.peakBytes());
    window.add(
        new Point(
            nanos,
            Math.max(counters.cpuNanos(), window.isEmpty() ? 0 : window.getLast().cpuNanos)));
    while (window.size() > 2 && nanos - window.get(1).nanos >= WINDOW_NANOS) {
      window.removeFirst();
    }
    if (nanos - window.getFirst().nanos >= WINDOW_NANOS) {
      peakCpu = Math.max(peakCpu, cpu().orElse(0L));
    }
  }

  /** Returns the present CPU units; empty until two counts are known. */
  Optional<Long> cpu() {
    return window.size() < 2
        ? Optional.empty()
        : Optional.of(window.getLast().unitsSince(window.getFirst()));
  }

  /** Returns the time until the next sample. It doubles while the task is idle. */
  Duration pause(long nanos, Duration last) {
    boolean isBusy =
        window.size() > 1
            && window.getLast().unitsSince(window.get(window.size() - 2)) >= IDLE_UNITS;
    return Duration.ofNanos(
        Math.clamp(
            isBusy ? (nanos - firstNanos) / AGE_DIVISOR : 2 * last.toNanos(),
            PAUSE_MIN.toNanos(),
            WINDOW_NANOS));
  }

  /** Of an adopted task, only the kernel knows a peak, and the means are those since then. */
  TaskTotals totals() {
    if (!hasSample) {
      return TaskTotals.UNKNOWN;
    }
    Point last = window.getLast();
    long peak = Math.max(Math.ceilDiv(kernelPeakBytes, MIB), memory.peak);
    // The start of a container takes processor time too, which must not count as a burst.
    Point start = new Point(Math.min(firstNanos, last.nanos - PAUSE_MIN.toNanos()), 0);
    return new TaskTotals(
        TimeUnit.NANOSECONDS.toMillis(last.cpuNanos),
        isAdopted ? null : Math.max(peakCpu, last.unitsSince(start)),
        memory.mean(),
        peak == 0 || isPeakMissed || (isAdopted && kernelPeakBytes == 0) ? null : peak,
        gpuMilli.mean(),
        isAdopted || gpuMemory.peak == 0 ? null : gpuMemory.peak);
  }
}
