package dev.ordinal.demo.pool;

import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.demo.model.Audit;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.scheduler.NodePools;
import dev.ordinal.demo.workload.PlacementWorkload;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Checks the rows of a store against a workload. It trusts neither the pools nor the schedulers.
 */
final class PoolCheck {
  private PoolCheck() {}

  /**
   * Describes what is wrong. The result is empty if the store has exactly the acknowledged
   * placements, no node is overbooked, and the use of each pool is the sum of its tasks.
   */
  static List<String> faults(
      PlacementWorkload workload, List<Row> rows, List<Placement> acknowledged) {
    Map<Key, Row> unread = new LinkedHashMap<>();
    rows.forEach(row -> unread.put(row.key(), row));
    List<String> faults = new ArrayList<>();
    List<Placement> stored = new ArrayList<>();
    for (PendingTask task : workload.tasks()) {
      Row row = unread.remove(PoolRows.key(task));
      if (row != null) {
        try {
          stored.add(PoolRows.placement(task, row, workload.cluster()));
        } catch (IllegalArgumentException wrong) {
          faults.add("%s: %s".formatted(row.key(), wrong.getMessage()));
        }
      }
    }
    Map<Node, Map<String, Long>> uses = uses(stored);
    for (Node node : workload.cluster().nodes()) {
      Key key = NodePools.key(node.position());
      Row row = unread.remove(key);
      Amounts used = Amounts.of(uses.getOrDefault(node, Map.of()));
      Amounts capacity = PoolRows.capacity(node.shape());
      if (row == null
          || !row.isPool()
          || !row.pool().used().equals(used)
          || !row.pool().capacity().equals(capacity)) {
        faults.add(
            "%s should use '%s' of '%s', and is %s"
                .formatted(key, used, capacity, row == null ? "missing" : row.content()));
      }
    }
    unread.keySet().forEach(key -> faults.add(key + " is no task or node of the workload"));
    Audit.violations(stored).forEach(violation -> faults.add(violation.toString()));
    faults.addAll(Audit.differences(stored, acknowledged));
    return faults;
  }

  private static Map<Node, Map<String, Long>> uses(List<Placement> placements) {
    Map<Node, Map<String, Long>> uses = new HashMap<>();
    for (Placement placement : placements) {
      Map<String, Long> use = uses.computeIfAbsent(placement.node(), _ -> new HashMap<>());
      PoolRows.amounts(placement)
          .toMap()
          .forEach((dimension, amount) -> use.merge(dimension, amount, Long::sum));
    }
    return uses;
  }
}
