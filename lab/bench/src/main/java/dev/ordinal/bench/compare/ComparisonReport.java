package dev.ordinal.bench.compare;

import dev.ordinal.bench.system.RunningSystem;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * All that a comparison showed; its components are the fields of {@code --json}.
 *
 * @param systems name and version of each that was measured
 * @param endings by system, of those that could be examined after the run
 * @param notes what a reader must know to judge the figures
 */
record ComparisonReport(
    Map<String, String> systems,
    Conditions conditions,
    List<RowResult> results,
    List<Ratio> ratios,
    Map<String, Ending> endings,
    List<String> notes) {
  ComparisonReport {
    results = List.copyOf(results);
    ratios = List.copyOf(ratios);
    notes = List.copyOf(notes);
  }

  /** Under which everything was measured. */
  record Conditions(
      int processors,
      int replicas,
      int keys,
      int valueBytes,
      int priorCommits,
      int warmUpSeconds,
      int windows,
      int seconds,
      int rowWarmUpSeconds,
      @Nullable String memory,
      int roundTripMillis) {}

  /** What a system showed after all rows. */
  record Ending(long residentBytesMax, RunningSystem.@Nullable Findings findings) {}

  boolean hasFailures() {
    return results.stream().anyMatch(result -> !result.failures().isEmpty());
  }
}
