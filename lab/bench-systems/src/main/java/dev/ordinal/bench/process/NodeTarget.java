package dev.ordinal.bench.process;

import dev.ordinal.bench.system.BenchRow;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;

/**
 * Chooses the replica for a new client. That is the leader, so that no request takes a detour. Only
 * subscribers are spread over all replicas.
 */
public final class NodeTarget {
  private final int nodes;
  private final AtomicInteger subscribers = new AtomicInteger();

  public NodeTarget(int nodes) {
    this.nodes = nodes;
  }

  /** Nodes are counted from 1; {@code leader} gives 0 if it knows none. */
  public int next(BenchRow workload, IntSupplier leader) {
    return workload == BenchRow.SUBSCRIBERS || workload == BenchRow.DELIVERIES
        ? 1 + subscribers.getAndIncrement() % nodes
        : Math.max(1, leader.getAsInt());
  }
}
