package dev.ordinal.experiment;

import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.PlanShape;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.experiment.cell.Cell;
import dev.ordinal.experiment.placement.NodeChoice;
import dev.ordinal.experiment.placement.PlacementPolicy;
import dev.ordinal.experiment.placement.Placer;
import dev.ordinal.experiment.plan.PlanWriter;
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
