package dev.ordinal.experiment.scale;

import dev.ordinal.client.admin.ReplicaStatus;
import dev.ordinal.demo.run.SchedulerReport;
import dev.ordinal.demo.run.SchedulerReport.Latency;
import java.util.List;
import java.util.Locale;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * The result of a run. Its components are the fields of {@code --json}.
 *
 * @param seconds from the first decision until the last task was placed
 * @param lastByFirstTenth the rate of the last tenth of tasks divided by that of the first; 0 if
 *     some task did not fit
 * @param conflictFraction the share of proposed tasks that were refused because of other commits
 * @param residentMib the memory of each replica at the end
 * @param faults what is wrong with the result; empty if it is verified
 */
record ScaleResult(
    long placed,
    long unplaced,
    double seconds,
    double tasksPerSecond,
    double transactionsPerSecond,
    double lastByFirstTenth,
    double conflictFraction,
    Latency deciding,
    Latency committing,
    List<Long> residentMib,
    List<String> faults) {
  private static final int TENTHS = 10;

  ScaleResult {
    residentMib = List.copyOf(residentMib);
    faults = List.copyOf(faults);
  }

  static ScaleResult of(
      Pace pace,
      double seconds,
      List<SchedulerReport> reports,
      List<ReplicaStatus> replicas,
      List<String> faults) {
    long placed = sum(reports, report -> report.placements().size());
    long unplaced = sum(reports, report -> report.unplaced().size());
    return new ScaleResult(
        placed,
        unplaced,
        seconds,
        placed / seconds,
        sum(reports, report -> report.transactions().committed()) / seconds,
        unplaced > 0 ? 0 : pace.rateOfTenth(TENTHS) / pace.rateOfTenth(1),
        (double) pace.conflicts() / Math.max(1, sum(reports, SchedulerReport::attempts)),
        Latency.of(reports, SchedulerReport::decidingMicros),
        Latency.of(reports, SchedulerReport::committingMicros),
        replicas.stream().map(replica -> replica.figures().residentBytes() >> 20).toList(),
        faults);
  }

  private static long sum(List<SchedulerReport> reports, ToLongFunction<SchedulerReport> part) {
    return reports.stream().mapToLong(part).sum();
  }

  boolean verified() {
    return faults.isEmpty();
  }

  String text() {
    String verdict =
        verified()
            ? "verified: the replicas agree, no instance is over its capacity, and the store holds"
                + " what the schedulers were told"
            : "NOT VERIFIED:\n  " + String.join("\n  ", faults);
    return String.format(
        Locale.ROOT,
        """
        placed       %,d tasks in %.1f s; %,d found no place
        rate         %,.0f tasks and %,.0f transactions a second
        last tenth   %.2f times as fast as the first
        conflicts    %.2f %% of the tasks that were proposed
        deciding     %s for each transaction
        committing   %s
        memory       %s MiB in the replicas
        %s\
        """,
        placed,
        seconds,
        unplaced,
        tasksPerSecond,
        transactionsPerSecond,
        lastByFirstTenth,
        100 * conflictFraction,
        deciding,
        committing,
        residentMib.stream().map(String::valueOf).collect(Collectors.joining(", ")),
        verdict);
  }
}
