package dev.ordinal.bench.system;

import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.PlacementStore;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Replicas that run. */
public interface RunningSystem extends AutoCloseable {
  /** For people: the version, and what is special about it. */
  String version();

  /** The processes of the replicas: the leader's first, then the others in order of nodes. */
  List<Long> pids();

  /** A new client for this workload. */
  Driver connect(BenchRow workload);

  /** Connects a scheduler or a caller. {@code variant} has values for the {@link Setting}s. */
  PlacementStore connectScheduler(BenchRow row, ClusterTrace trace, Map<String, String> variant);

  /**
   * Notes how far the history reaches now. Called while no load runs.
   *
   * @return an action that drops the history up to that point, unless it is gone already
   */
  default Runnable markHistory() {
    return () -> {};
  }

  /**
   * What only Ordinal is asked after all rows.
   *
   * @param applyWaitMillis the longest that applying waited for a save or checkpoint
   * @param restartSeconds from the start of a killed replica until it had all commits again
   */
  record Findings(long applyWaitMillis, double restartSeconds) {}

  /** Kills a replica and starts it again, so nothing can be measured afterwards. */
  default Optional<Findings> findings() throws InterruptedException {
    return Optional.empty();
  }

  /** Ends the replicas and deletes their data. */
  @Override
  void close();
}
