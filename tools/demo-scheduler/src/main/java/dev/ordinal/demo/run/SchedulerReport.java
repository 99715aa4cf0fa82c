package dev.ordinal.demo.run;

import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.HdrHistogram.Histogram;

/**
 * What one scheduler did.
 *
 * @param placements in the order in which they became known
 * @param unplaced in the order in which they were given up
 * @param unplacedExamples why the first few of them have no place
 * @param attempts tasks proposed, each as often as it was
 * @param refusals of tasks, by kind: the conflicts
 * @param transactions what became of the transactions
 * @param decidingMicros from taking a transaction's tasks until their nodes are chosen
 * @param committingMicros from handing a transaction to the client until its answer
 */
public record SchedulerReport(
    String scheduler,
    List<Placement> placements,
    List<PendingTask> unplaced,
    List<String> unplacedExamples,
    long attempts,
    Map<String, Long> refusals,
    Transactions transactions,
    Histogram decidingMicros,
    Histogram committingMicros) {
  public SchedulerReport {
    placements = List.copyOf(placements);
    unplaced = List.copyOf(unplaced);
    unplacedExamples = List.copyOf(unplacedExamples);
    refusals = ImmutableSortedMap.copyOf(refusals);
  }

  /** How many tasks were refused because of what others had committed. */
  public long conflicts() {
    return refusals.values().stream().mapToLong(Long::longValue).sum();
  }

  /**
   * The number of transactions by outcome.
   *
   * @param committed with all their tasks or some
   * @param refused validated and refused
   * @param stale not validated: the snapshot was too old or out of range
   * @param notAccepted never entered the log
   * @param unknown the answer was lost; the tasks were proposed again, which places none twice
   */
  public record Transactions(
      long committed, long refused, long stale, long notAccepted, long unknown) {}

  /** Times of transactions, in milliseconds. */
  public record Latency(double p50, double p99, double max) {
    /** Of several schedulers together. */
    public static Latency of(
        List<SchedulerReport> reports, Function<SchedulerReport, Histogram> micros) {
      Histogram all = new Histogram(3);
      reports.stream().map(micros).forEach(all::add);
      return new Latency(
          all.getValueAtPercentile(50) / 1e3,
          all.getValueAtPercentile(99) / 1e3,
          all.getMaxValue() / 1e3);
    }

    @Override
    public String toString() {
      return "p50 %.1f ms, p99 %.1f ms, longest %.0f ms".formatted(p50, p99, max);
    }
  }
}
