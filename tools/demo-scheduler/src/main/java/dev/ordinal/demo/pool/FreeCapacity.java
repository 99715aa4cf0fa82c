package dev.ordinal.demo.pool;

import dev.ordinal.client.Pool;
import dev.ordinal.demo.model.DeviceSet;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.ResourceRequest;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** What is free on one node. Immutable. */
final class FreeCapacity {
  /** Fractions are millionths, so that ties are exact. */
  private static final long PARTS = 1_000_000;

  private final Node node;
  private final long cpuMilli;
  private final long memoryMib;
  private final long[] deviceMilli;
  private final long gpuMilli;

  /** What can keep a task from a node, in the order of the checks. */
  enum Obstacle {
    MODEL,
    CPU,
    MEMORY,
    GPU
  }

  /** Takes {@code deviceMilli} over. */
  FreeCapacity(Node node, long cpuMilli, long memoryMib, long... deviceMilli) {
    this.node = node;
    this.cpuMilli = cpuMilli;
    this.memoryMib = memoryMib;
    this.deviceMilli = deviceMilli;
    long sum = 0;
    for (long free : deviceMilli) {
      sum += free;
    }
    this.gpuMilli = sum;
  }

  static FreeCapacity of(Node node, Pool pool) {
    long[] deviceMilli = new long[node.shape().gpus()];
    Arrays.setAll(deviceMilli, device -> pool.free(PoolRows.gpu(device)));
    return new FreeCapacity(node, pool.free(PoolRows.CPU), pool.free(PoolRows.MEMORY), deviceMilli);
  }

  boolean fits(ResourceRequest request) {
    return obstacle(request) == null;
  }

  /** Null if the request fits. */
  @Nullable Obstacle obstacle(ResourceRequest request) {
    if (!request.models().isEmpty() && !request.models().contains(node.shape().model())) {
      return Obstacle.MODEL;
    } else if (cpuMilli < request.cpuMilli()) {
      return Obstacle.CPU;
    } else if (memoryMib < request.memoryMib()) {
      return Obstacle.MEMORY;
    }
    int devices = 0;
    for (long free : deviceMilli) {
      devices += free >= request.gpuMilli() ? 1 : 0;
    }
    return devices < request.gpus() ? Obstacle.GPU : null;
  }

  /** What a request leaves of all resources, each relative to its largest capacity. */
  long leftAfter(ResourceRequest request, NodePool cluster) {
    return (cpuMilli - request.cpuMilli()) * PARTS / cluster.largestCpuMilli()
        + (memoryMib - request.memoryMib()) * PARTS / cluster.largestMemoryMib()
        + (gpuMilli - request.gpuTotalMilli()) * PARTS / cluster.largestGpuMilli();
  }

  /** The task must fit. It gets the fullest devices that can hold it; among equals, the first. */
  Placement placement(PendingTask task) {
    ResourceRequest request = task.request();
    long chosen = 0;
    for (int left = request.gpus(); left > 0; left--) {
      int best = -1;
      for (int device = 0; device < deviceMilli.length; device++) {
        boolean isUsable =
            ((chosen >> device) & 1) == 0 && deviceMilli[device] >= request.gpuMilli();
        if (isUsable && (best < 0 || deviceMilli[device] < deviceMilli[best])) {
          best = device;
        }
      }
      chosen |= 1L << best;
    }
    return new Placement(task, node, new DeviceSet(chosen));
  }

  FreeCapacity without(Placement placement) {
    ResourceRequest request = placement.task().request();
    long[] left = deviceMilli.clone();
    placement.devices().indices().forEach(device -> left[device] -= request.gpuMilli());
    return new FreeCapacity(
        node, cpuMilli - request.cpuMilli(), memoryMib - request.memoryMib(), left);
  }
}
