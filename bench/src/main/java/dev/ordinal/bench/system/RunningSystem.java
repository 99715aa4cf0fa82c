package dev.ordinal.bench.system;

import java.util.List;

/** Replicas that run. */
public interface RunningSystem extends AutoCloseable {
  /** For people: the version, and what is special about it. */
  String version();

  /** The processes of the replicas: the leader's first, then the others in order of nodes. */
  List<Long> pids();

  /** A new client for this workload. */
  Driver connect(BenchRow workload);

  /** After all rows: what else the run shows of this system, as lines for people. */
  default List<String> findings() throws InterruptedException {
    return List.of();
  }

  /** Ends the replicas and deletes their data. */
  @Override
  void close();
}
