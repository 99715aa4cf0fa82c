package dev.ordinal.chaos.campaign;

import dev.ordinal.chaos.history.ClientRole;
import dev.ordinal.chaos.history.SeenOperation;
import dev.ordinal.chaos.history.Told;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/**
 * The figures of a run over time, in equal steps. All lists have the same length; latencies are
 * null in steps without commits.
 *
 * @param seconds from the beginning of the run to the beginning of each step
 * @param committed a second, by when the answer came; as {@code refused} and {@code read}
 * @param p50 milliseconds from a commit's first try to its answer
 */
record Timeline(
    List<Double> seconds,
    List<Long> committed,
    List<Long> refused,
    List<Long> read,
    List<@Nullable Double> p50,
    List<@Nullable Double> p99) {
  private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
  private static final long STEPS_A_SECOND = TimeUnit.SECONDS.toNanos(1) / STEP_NANOS;

  /** The answers within one step. */
  private static final class Step {
    private final Histogram latency = new Histogram(3);
    private long committed;
    private long refused;
    private long read;

    void add(SeenOperation operation) {
      switch (operation) {
        case SeenOperation.Read _ -> read++;
        case SeenOperation.Commit commit when commit.outcome() instanceof Told.Committed -> {
          committed++;
          latency.recordValue(commit.span().ended() - commit.span().began());
        }
        case SeenOperation.Commit _ -> refused++;
      }
    }

    @Nullable Double percentile(double percent) {
      return committed == 0 ? null : latency.getValueAtPercentile(percent) / 1e6;
    }
  }

  static Timeline of(RunResult run) {
    List<Step> steps = new ArrayList<>();
    for (SeenOperation operation : run.history().operations()) {
      if (isTimed(operation, run)) {
        long step = (operation.span().ended() - run.beganNanos()) / STEP_NANOS;
        while (steps.size() <= step) {
          steps.add(new Step());
        }
        steps.get(Math.toIntExact(step)).add(operation);
      }
    }
    return new Timeline(
        IntStream.range(0, steps.size()).mapToObj(i -> (double) i / STEPS_A_SECOND).toList(),
        steps.stream().map(step -> step.committed * STEPS_A_SECOND).toList(),
        steps.stream().map(step -> step.refused * STEPS_A_SECOND).toList(),
        steps.stream().map(step -> step.read * STEPS_A_SECOND).toList(),
        latencies(steps, 50),
        latencies(steps, 99));
  }

  /**
   * Returns whether the span of an operation is its latency. An unknown outcome is looked up after
   * the run, so its span lasts until then.
   */
  private static boolean isTimed(SeenOperation operation, RunResult run) {
    return operation.span().ended() <= run.beganNanos() + run.nanos()
        && !run.history().isBy(ClientRole.KILLED_SCHEDULER, operation);
  }

  private static List<@Nullable Double> latencies(List<Step> steps, double percent) {
    List<@Nullable Double> latencies = new ArrayList<>();
    steps.forEach(step -> latencies.add(step.percentile(percent)));
    return latencies;
  }
}
