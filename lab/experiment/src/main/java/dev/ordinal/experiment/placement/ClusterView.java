package dev.ordinal.experiment.placement;

import static com.google.common.base.Preconditions.checkArgument;
import static com.google.common.base.Preconditions.checkState;

import dev.ordinal.demo.model.DeviceSet;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeResource;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.ResourceRequest;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/**
 * One scheduler's view of the free resources of each node. Not thread-safe.
 *
 * <p>It starts with everything free. A scheduler claims its own plans, releases refused ones, and
 * applies the changes of others as the store reports them. A resource can be negative between the
 * arrival of a competing plan and the refusal of the own plan that lost to it. Nothing fits there
 * until that plan is released.
 */
public final class ClusterView {
  /** Each dimension is normalised to this scale by its largest capacity. */
  private static final long SCALE = 1_000_000;

  /** The result of {@link #fit} if a demand does not fit; every device mask is greater. */
  static final long NO_FIT = -1;

  private final NodePool cluster;

  // By position of the node. Each is at most the capacity.
  private final long[] freeCpuMilli;
  private final long[] freeMemoryMib;

  /** The sum over the devices of the node. */
  private final long[] freeGpuMilli;

  /** Device i of node p is at {@code firstDevice[p] + i}. */
  private final int[] firstDevice;

  private final int[] freeDeviceMilli;

  private final Map<ResourceRequest, Demand> demands = new HashMap<>();

  /** How often something became free; see {@link Demand#unplaceableAtRelease}. */
  private long releases;

  /** Everything is free. */
  public ClusterView(NodePool cluster) {
    int size = cluster.size();
    this.cluster = cluster;
    this.freeCpuMilli = new long[size];
    this.freeMemoryMib = new long[size];
    this.freeGpuMilli = new long[size];
    this.firstDevice = new int[size + 1];
    for (Node node : cluster.nodes()) {
      int position = node.position();
      freeCpuMilli[position] = node.shape().cpuMilli();
      freeMemoryMib[position] = node.shape().memoryMib();
      freeGpuMilli[position] = node.shape().gpuMilli();
      firstDevice[position + 1] = firstDevice[position] + node.shape().gpus();
    }
    this.freeDeviceMilli = new int[firstDevice[size]];
    Arrays.fill(freeDeviceMilli, DeviceSet.DEVICE_MILLI);
  }

  public NodePool cluster() {
    return cluster;
  }

  /** What is free of one resource; below zero as the class comment says. */
  public long free(Node node, NodeResource resource) {
    int position = node.position();
    return switch (resource) {
      case NodeResource.Cpu() -> freeCpuMilli[position];
      case NodeResource.Memory() -> freeMemoryMib[position];
      case NodeResource.Gpu(int index) -> freeDeviceMilli[device(position, index)];
    };
  }

  /**
   * Takes what the placement needs.
   *
   * @throws IllegalStateException if it does not fit
   */
  public void claim(Placement placement) {
    if (!fits(placement)) {
      throw new IllegalStateException(
          "%s does not fit: %s"
              .formatted(placement, obstacle(placement.node(), placement.task().request())));
    }
    add(placement, -1);
  }

  /**
   * Gives back what the placement took.
   *
   * @throws IllegalStateException if more would be free than there is
   */
  public void release(Placement placement) {
    releases++;
    add(placement, 1);
  }

  /**
   * Somebody else claimed (negative) or released (positive) something.
   *
   * @throws IllegalStateException if more would be free than there is
   */
  public void adjust(Node node, NodeResource resource, long delta) {
    if (delta > 0) {
      releases++;
    }
    int position = node.position();
    switch (resource) {
      case NodeResource.Cpu() -> freeCpuMilli[position] += delta;
      case NodeResource.Memory() -> freeMemoryMib[position] += delta;
      case NodeResource.Gpu(int index) -> addDevice(position, index, Math.toIntExact(delta));
    }
    checkCapacity(node);
  }

  /** Whether the placement's node and its very devices are free enough. */
  public boolean fits(Placement placement) {
    Demand demand = demand(placement.task().request());
    int position = placement.node().position();
    if (fit(position, demand) == NO_FIT) {
      return false;
    }
    for (int index : placement.devices().indices()) {
      if (freeDeviceMilli[device(position, index)] < demand.gpuMilli) {
        return false;
      }
    }
    return true;
  }

  /** The first check that a task with this request fails on the node. */
  public FailedCheck obstacle(Node node, ResourceRequest request) {
    Demand demand = demand(request);
    int position = node.position();
    if (!demand.allowedModels[cluster.model(position)]) {
      return FailedCheck.SPEC;
    }
    if (freeCpuMilli[position] < demand.cpuMilli) {
      return FailedCheck.CPU;
    }
    if (freeMemoryMib[position] < demand.memoryMib) {
      return FailedCheck.MEMORY;
    }
    return fit(position, demand) == NO_FIT ? FailedCheck.GPU : FailedCheck.NONE;
  }

  /** Interns the demand of a request. */
  Demand demand(ResourceRequest request) {
    return demands.computeIfAbsent(request, wanted -> new Demand(wanted, cluster));
  }

  /** Whether the demand fitted nowhere, and nothing was released since. */
  boolean isKnownUnplaceable(Demand demand) {
    return demand.unplaceableAtRelease == releases;
  }

  /** Records that the demand fits on no node. */
  void markUnplaceable(Demand demand) {
    demand.unplaceableAtRelease = releases;
  }

  /** The mask of the devices that the demand would take on the node, or {@link #NO_FIT}. */
  long fit(int position, Demand demand) {
    if (freeCpuMilli[position] < demand.cpuMilli
        || freeMemoryMib[position] < demand.memoryMib
        || !demand.allowedModels[cluster.model(position)]) {
      return NO_FIT;
    }
    if (demand.gpus == 0) {
      return 0;
    }
    if (freeGpuMilli[position] < demand.gpuTotalMilli) {
      return NO_FIT;
    }
    return demand.sharesDevice
        ? tightestDevice(position, demand.gpuMilli)
        : wholeDevices(position, demand.gpus);
  }

  /**
   * The best-fit score: what would be left on the node, as the sum over all dimensions of
   * floor(free * 1,000,000 / largest capacity in the cluster). It uses integers only, so that
   * results are reproducible. The demand must fit.
   */
  long residual(int position, Demand demand) {
    return (freeCpuMilli[position] - demand.cpuMilli) * SCALE / cluster.largestCpuMilli()
        + (freeMemoryMib[position] - demand.memoryMib) * SCALE / cluster.largestMemoryMib()
        + (freeGpuMilli[position] - demand.gpuTotalMilli) * SCALE / cluster.largestGpuMilli();
  }

  /** The fullest device on which {@code milli} still fits; ties go to the lowest index. */
  private long tightestDevice(int position, int milli) {
    int first = firstDevice[position];
    int until = firstDevice[position + 1];
    int tightest = -1;
    int least = DeviceSet.DEVICE_MILLI + 1;
    for (int device = first; device < until; device++) {
      int free = freeDeviceMilli[device];
      if (milli <= free && free < least) {
        least = free;
        tightest = device;
      }
    }
    return tightest < 0 ? NO_FIT : 1L << (tightest - first);
  }

  /** The fully free devices with the lowest indices. */
  private long wholeDevices(int position, int count) {
    int first = firstDevice[position];
    int until = firstDevice[position + 1];
    long mask = 0;
    int missing = count;
    for (int device = first; device < until && missing > 0; device++) {
      if (freeDeviceMilli[device] == DeviceSet.DEVICE_MILLI) {
        mask |= 1L << (device - first);
        missing--;
      }
    }
    return missing == 0 ? mask : NO_FIT;
  }

  private void add(Placement placement, int sign) {
    ResourceRequest request = placement.task().request();
    int position = placement.node().position();
    freeCpuMilli[position] += sign * request.cpuMilli();
    freeMemoryMib[position] += sign * request.memoryMib();
    for (int index : placement.devices().indices()) {
      addDevice(position, index, sign * request.gpuMilli());
    }
    checkCapacity(placement.node());
  }

  private void addDevice(int position, int index, int delta) {
    int device = device(position, index);
    freeDeviceMilli[device] += delta;
    freeGpuMilli[position] += delta;
    checkState(
        freeDeviceMilli[device] <= DeviceSet.DEVICE_MILLI,
        "device %s of node %s has %s thousandths free",
        index,
        cluster.node(position).name(),
        freeDeviceMilli[device]);
  }

  private void checkCapacity(Node node) {
    int position = node.position();
    checkState(
        freeCpuMilli[position] <= node.shape().cpuMilli()
            && freeMemoryMib[position] <= node.shape().memoryMib(),
        "node %s has more free than it has: cpu %s of %s, memory %s of %s",
        node.name(),
        freeCpuMilli[position],
        node.shape().cpuMilli(),
        freeMemoryMib[position],
        node.shape().memoryMib());
  }

  private int device(int position, int index) {
    int device = firstDevice[position] + index;
    checkArgument(
        device < firstDevice[position + 1],
        "node %s has no device %s",
        cluster.node(position).name(),
        index);
    return device;
  }
}
