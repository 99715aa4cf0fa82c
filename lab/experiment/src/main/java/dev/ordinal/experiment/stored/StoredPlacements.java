package dev.ordinal.experiment.stored;

import static java.util.stream.Collectors.toMap;

import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.KeyRange;
import dev.ordinal.client.ReadView;
import dev.ordinal.client.Row;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeResource;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.experiment.plan.ClusterView;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;

/**
 * What a store holds at one order ID, read back to be checked.
 *
 * @param placements ascending by name of the task
 * @param discrepancies contradictions, in words; empty if there are none: records of tasks or nodes
 *     that do not exist, counters that differ from the capacity minus the placements
 */
public record StoredPlacements(List<Placement> placements, List<String> discrepancies) {
  public StoredPlacements {
    placements = List.copyOf(placements);
    discrepancies = List.copyOf(discrepancies);
  }

  /** Reads all placements and all counters of the cluster. */
  public static StoredPlacements read(ReadView view, NodePool cluster, List<PendingTask> tasks) {
    List<String> discrepancies = new ArrayList<>();
    List<Placement> placements = placements(view, cluster, tasks, discrepancies);
    ClusterView expected = new ClusterView(cluster);
    for (Placement placement : placements) {
      if (expected.fits(placement)) {
        expected.claim(placement);
      } else {
        discrepancies.add("%s does not fit beside the others".formatted(placement));
      }
    }
    // One scan, as there are thousands of counters.
    Map<Key, Row> rows =
        view.scan(KeyRange.prefix(StoreLayout.NODES)).collect(toMap(Row::key, row -> row));
    for (Node node : cluster.nodes()) {
      for (NodeResource resource : StoreLayout.resources(node)) {
        long free = expected.free(node, resource);
        Key key = StoreLayout.free(node, resource);
        Row row = rows.get(key);
        if (row == null || !(row.content() instanceof Counter counter) || counter.value() != free) {
          discrepancies.add(
              "%s should be a counter of %d, and is %s"
                  .formatted(key, free, row == null ? "missing" : row.content()));
        }
      }
    }
    return new StoredPlacements(placements, discrepancies);
  }

  private static List<Placement> placements(
      ReadView view, NodePool cluster, List<PendingTask> tasks, List<String> discrepancies) {
    Map<String, PendingTask> tasksByName =
        tasks.stream().collect(toMap(PendingTask::name, task -> task));
    List<Placement> placements = new ArrayList<>();
    Iterator<Row> rows = view.scan(KeyRange.prefix(StoreLayout.TASKS)).iterator();
    while (rows.hasNext()) {
      Row row = rows.next();
      PendingTask task =
          tasksByName.get(row.key().text().substring(StoreLayout.TASKS.text().length()));
      if (task == null) {
        discrepancies.add("%s is not a task of the workload".formatted(row.key()));
        continue;
      }
      try {
        placements.add(TaskRecord.decode(row.value()).placement(task, cluster));
      } catch (IllegalArgumentException | IllegalStateException e) {
        discrepancies.add("%s: %s".formatted(row.key(), e.getMessage()));
      }
    }
    return placements;
  }
}
