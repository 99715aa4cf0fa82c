package dev.ordinal.demo.pool;

import dev.ordinal.client.Allocation;
import dev.ordinal.client.Amounts;
import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.demo.model.DeviceSet;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.demo.scheduler.NodePools;
import java.util.List;
import java.util.stream.IntStream;

/** The rows of a workload. Each GPU is a dimension of its node's pool, so no share spans two. */
final class PoolRows {
  static final String TASKS = "task/";
  static final String CPU = "cpu";
  static final String MEMORY = "memory";

  private static final List<String> GPUS =
      IntStream.range(0, DeviceSet.DEVICES_MAX).mapToObj(device -> "gpu" + device).toList();

  private PoolRows() {}

  static String gpu(int device) {
    return GPUS.get(device);
  }

  static Key key(PendingTask task) {
    return Key.of(TASKS + task.name());
  }

  static Amounts capacity(NodeShape shape) {
    Amounts amounts = Amounts.of(CPU, shape.cpuMilli()).and(MEMORY, shape.memoryMib());
    for (int device = 0; device < shape.gpus(); device++) {
      amounts = amounts.and(gpu(device), DeviceSet.DEVICE_MILLI);
    }
    return amounts;
  }

  static Amounts amounts(Placement placement) {
    ResourceRequest request = placement.task().request();
    Amounts amounts = Amounts.of(CPU, request.cpuMilli()).and(MEMORY, request.memoryMib());
    for (int device : placement.devices().indices()) {
      amounts = amounts.and(gpu(device), request.gpuMilli());
    }
    return amounts;
  }

  /** Throws {@link IllegalArgumentException} unless the row holds exactly what the task needs. */
  static Placement placement(PendingTask task, Row row, NodePool cluster) {
    List<Allocation> held = row.allocations();
    if (held.size() == 1) {
      Amounts amounts = held.getFirst().amounts();
      List<Integer> devices =
          IntStream.range(0, GPUS.size())
              .filter(each -> amounts.get(gpu(each)) > 0)
              .boxed()
              .toList();
      Placement placement =
          new Placement(
              task, cluster.node(NodePools.node(held.getFirst().pool())), DeviceSet.of(devices));
      if (amounts.equals(amounts(placement))) {
        return placement;
      }
    }
    throw new IllegalArgumentException("it holds %s for %s".formatted(held, task.request()));
  }
}
