package dev.ordinal.experiment;

import dev.ordinal.experiment.cell.Cell;
import dev.ordinal.scheduler.cluster.NodePool;
import dev.ordinal.scheduler.cluster.PendingTask;
import dev.ordinal.scheduler.cluster.Placement;
import dev.ordinal.scheduler.cluster.ResourceRequest;
import dev.ordinal.scheduler.placement.NodeChoice;
import dev.ordinal.scheduler.placement.PlacementPolicy;
import dev.ordinal.scheduler.placement.Placer;
import dev.ordinal.scheduler.plan.PlanShape;
import dev.ordinal.scheduler.plan.PlanWriter;
import java.util.List;
import java.util.SplittableRandom;

/** A cluster that is filled task by task; no task ends. */
final class PackedCluster {
  private final Cell cell;
  private final Placer placer;
  private final PlanWriter writer = new PlanWriter("packing", PlanShape.single());
  private Used used = new Used(0, 0, 0, 0);

  /** The total resources of the placed tasks. */
  record Used(int tasks, long cpuMilli, long memoryMib, long gpuMilli) {
    private Used plus(ResourceRequest request) {
      return new Used(
          tasks + 1,
          cpuMilli + request.cpuMilli(),
          memoryMib + request.memoryMib(),
          gpuMilli + request.gpuTotalMilli());
    }
  }

  PackedCluster(NodePool cluster, PlacementPolicy policy, long seed) {
    this.cell = new Cell(cluster);
    this.placer = new Placer(cell.view(), policy, new SplittableRandom(seed));
  }

  /** Places {@code task} if it fits anywhere. */
  void arrive(PendingTask task) {
    List<NodeChoice> plan = placer.choose(task, 1).stream().toList();
    if (!plan.isEmpty()) {
      for (Placement placement : cell.commit(writer, plan, cell.lastOrder())) {
        used = used.plus(placement.task().request());
      }
    }
  }

  /** Returns the result after comparing it with every counter of the store. */
  Used used() {
    cell.audit();
    return used;
  }

  /** Returns the result so far, without the check. */
  long gpuMilli() {
    return used.gpuMilli();
  }
}
