package dev.ordinal.scheduler.workload;

import dev.ordinal.scheduler.cluster.NodePool;
import dev.ordinal.scheduler.cluster.PendingTask;
import dev.ordinal.scheduler.cluster.Placement;
import dev.ordinal.scheduler.placement.ClusterView;
import dev.ordinal.scheduler.placement.Explanation;
import dev.ordinal.scheduler.placement.NodeChoice;
import dev.ordinal.scheduler.placement.PlacementPolicy;
import dev.ordinal.scheduler.placement.Placer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;

/** All tasks of a list arrive, none leaves. */
public record Run(List<Placement> placements, Map<PendingTask, Explanation> unplaced) {
  public static Run of(
      NodePool cluster, List<PendingTask> tasks, PlacementPolicy policy, long seed) {
    ClusterView view = new ClusterView(cluster);
    Placer placer = new Placer(view, policy, new SplittableRandom(seed));
    List<Placement> placements = new ArrayList<>();
    Map<PendingTask, Explanation> unplaced = new LinkedHashMap<>();
    for (PendingTask task : tasks) {
      Optional<NodeChoice> choice = placer.choose(task, 1);
      if (choice.isEmpty()) {
        unplaced.put(task, view.explain(task.request()));
      } else {
        view.claim(choice.get().preferred());
        placements.add(choice.get().preferred());
      }
    }
    return new Run(placements, unplaced);
  }

  long cpuMilli() {
    return placements.stream().mapToLong(placed -> placed.task().request().cpuMilli()).sum();
  }

  long memoryMib() {
    return placements.stream().mapToLong(placed -> placed.task().request().memoryMib()).sum();
  }

  long gpuMilli() {
    return placements.stream().mapToLong(placed -> placed.task().request().gpuTotalMilli()).sum();
  }
}
