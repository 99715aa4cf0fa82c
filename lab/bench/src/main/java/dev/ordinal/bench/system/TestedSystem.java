package dev.ordinal.bench.system;

import java.util.Set;

/** A system that can be measured on this machine. Others than Ordinal are found as services. */
public interface TestedSystem {
  /** As {@code --systems} names it. */
  String name();

  /** What it can do. */
  Set<BenchRow> workloads();

  /**
   * Starts replicas on loopback, and waits until they answer. Every one syncs its log before it
   * acknowledges.
   *
   * @throws ProgramMissing if this machine lacks the system's program
   * @throws SystemFailure if the replicas do not answer
   */
  RunningSystem start(SystemSetup setup) throws InterruptedException;
}
