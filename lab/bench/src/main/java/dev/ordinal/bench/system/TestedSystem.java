package dev.ordinal.bench.system;

import java.util.List;
import java.util.Set;

/** A system that can be measured on this machine. Others than Ordinal are found as services. */
public interface TestedSystem {
  /** As {@code --systems} names it. */
  String name();

  /** What it can do. */
  Set<BenchRow> workloads();

  /** Why {@code row} is not among its {@link #workloads}. */
  default String whyNot(BenchRow row) {
    return row.callsPlacer()
        ? "its server can neither choose a node nor check its capacity"
        : "only Ordinal is measured there";
  }

  /** What trials choose, beside the batch, in a row of schedulers or callers. */
  default List<Setting> settings(BenchRow row) {
    return List.of();
  }

  /**
   * Whether it is fastest on new replicas, and therefore gets them for each row of schedulers.
   * Other systems keep their warm replicas from one such row to the next.
   */
  default boolean prefersNewReplicas() {
    return false;
  }

  /** Whether its replicas gain from a long warm-up before the rows of schedulers. */
  default boolean needsWarmUp() {
    return !prefersNewReplicas();
  }

  /**
   * Starts replicas on loopback, and waits until they answer. Every one syncs its log before it
   * acknowledges.
   *
   * @throws ProgramMissing if this machine lacks the system's program
   * @throws SystemFailure if the replicas do not answer
   */
  RunningSystem start(SystemSetup setup) throws InterruptedException;
}
