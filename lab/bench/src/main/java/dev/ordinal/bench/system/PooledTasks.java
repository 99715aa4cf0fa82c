package dev.ordinal.bench.system;

import dev.ordinal.bench.placement.Binding;
import dev.ordinal.bench.placement.ClusterTrace;
import dev.ordinal.bench.placement.Resources;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.OrdinalClient;
import dev.ordinal.client.Pool;
import dev.ordinal.client.Row;
import dev.ordinal.client.Snapshot;
import dev.ordinal.demo.scheduler.NodePools;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** A trace as rows: a node is a pool, and a task allocates from one. Thread-safe. */
final class PooledTasks {
  static final String GPU = "gpu";

  private static final String CPU = "cpu";
  private static final String MEMORY = "memory";
  private static final String TASKS = "pooled/";

  private final OrdinalClient client;
  private final ClusterTrace trace;
  private final Map<Resources, Amounts> needs = new ConcurrentHashMap<>();

  PooledTasks(OrdinalClient client, ClusterTrace trace) {
    this.client = client;
    this.trace = trace;
  }

  static Key key(long task) {
    return Key.of(TASKS + task);
  }

  static Resources free(Pool pool) {
    return new Resources(pool.free(CPU), pool.free(MEMORY), pool.free(GPU));
  }

  Amounts need(long task) {
    return needs.computeIfAbsent(trace.need(task), PooledTasks::amounts);
  }

  private static Amounts amounts(Resources resources) {
    return Amounts.of(
        Map.of(
            CPU, resources.cpuMilli(), MEMORY, resources.memoryMib(), GPU, resources.gpuMilli()));
  }

  void createNodes() {
    boolean _ = NodePools.create(client, trace.nodes().stream().map(PooledTasks::amounts).toList());
  }

  /** Also checks that no node is overbooked, and that each pool has what its tasks leave. */
  List<Binding> list() {
    Snapshot snapshot = client.snapshot();
    List<Binding> bindings =
        snapshot
            .scan(KeyRange.prefix(TASKS))
            .map(row ->
                new Binding(
                    NodePools.node(row.allocations().getFirst().pool()),
                    Long.parseLong(row.key().text().substring(TASKS.length()))))
            .toList();
    List<Resources> free = trace.freeWith(bindings);
    for (Row row : snapshot.scan(KeyRange.prefix(NodePools.PREFIX)).toList()) {
      Resources left = free.get(NodePools.node(row.key()));
      if (!free(row.pool()).equals(left)) {
        throw new SystemFailure(
            "%s is %s, but its tasks leave %s".formatted(row.key(), row.pool(), left));
      }
    }
    return bindings;
  }
}
