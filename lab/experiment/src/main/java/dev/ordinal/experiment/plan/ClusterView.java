package dev.ordinal.experiment.plan;

import static com.google.common.base.Preconditions.checkState;

import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeResource;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One scheduler's copy of the counters of free resources. Not thread-safe.
 *
 * <p>It starts with everything free. A scheduler claims its own plans, releases refused ones, and
 * applies the changes of others as the store reports them. A counter can be negative between the
 * arrival of a competing plan and the refusal of the own plan that lost to it. Nothing fits there
 * until that plan is released.
 */
public final class ClusterView {
  private static final int CPU = 0;
  private static final int MEMORY = 1;
  private static final int FIRST_GPU = 2;

  private final NodePool cluster;

  /** The counters, by the position of the node and then by {@link #index}. */
  private final long[][] free;

  /** The positions of the nodes whose counters have changed since the last {@link #fleet}. */
  private final BitSet changed = new BitSet();

  /** It is built on demand, because some views only count. */
  private @Nullable Fleet fleet;

  public ClusterView(NodePool cluster) {
    this.cluster = cluster;
    this.free = new long[cluster.size()][];
    for (Node node : cluster.nodes()) {
      long[] counters = new long[FIRST_GPU + node.shape().gpus()];
      Arrays.setAll(counters, index -> capacity(node.shape(), index));
      free[node.position()] = counters;
    }
  }

  private static long capacity(NodeShape shape, int index) {
    return switch (index) {
      case CPU -> shape.cpuMilli();
      case MEMORY -> shape.memoryMib();
      default -> Gpu.WHOLE;
    };
  }

  private static int index(NodeResource resource) {
    return switch (resource) {
      case NodeResource.Cpu() -> CPU;
      case NodeResource.Memory() -> MEMORY;
      case NodeResource.Gpu(int device) -> FIRST_GPU + device;
    };
  }

  public NodePool cluster() {
    return cluster;
  }

  public long free(Node node, NodeResource resource) {
    return free[node.position()][index(resource)];
  }

  /** Whether the placement's node and devices have capacity for it. */
  public boolean fits(Placement placement) {
    List<NodeResource> lacking = new ArrayList<>();
    placement.forEachClaim((resource, amount) -> {
      if (free(placement.node(), resource) < amount) {
        lacking.add(resource);
      }
    });
    return lacking.isEmpty();
  }

  /**
   * Takes what the placement needs.
   *
   * @throws IllegalStateException if it does not fit
   */
  public void claim(Placement placement) {
    checkState(fits(placement), "%s does not fit on its node", placement);
    placement.forEachClaim((resource, amount) -> adjust(placement.node(), resource, -amount));
  }

  /**
   * Gives back what the placement took.
   *
   * @throws IllegalStateException if more would be free than there is
   */
  public void release(Placement placement) {
    placement.forEachClaim((resource, amount) -> adjust(placement.node(), resource, amount));
  }

  /**
   * Adds to a counter: a negative amount for a claim, and a positive one for a release.
   *
   * @throws IllegalStateException if more would be free than there is
   */
  public void adjust(Node node, NodeResource resource, long delta) {
    long after = free(node, resource) + delta;
    long capacity = capacity(node.shape(), index(resource));
    if (after > capacity) {
      throw new IllegalStateException(
          "node %s would have %d of %s free, but its capacity is %d"
              .formatted(node.name(), after, resource, capacity));
    }
    free[node.position()][index(resource)] = after;
    changed.set(node.position());
  }

  /** Returns the planner's input. It costs one update for each node that has changed. */
  Fleet fleet() {
    Fleet now = fleet == null ? Planning.emptyFleet(cluster).caching(new SchedulerCache()) : fleet;
    for (int at = changed.nextSetBit(0); at >= 0; at = changed.nextSetBit(at + 1)) {
      Instance old = now.instance(cluster.node(at).name()).orElseThrow();
      Free left = left(old.free(), free[at]);
      if (!left.equals(old.free())) {
        now =
            now.with(
                new Instance(old.id(), true, old.agent(), left, old.attributes(), old.groups()));
      }
    }
    changed.clear();
    fleet = now;
    return now;
  }

  private static Free left(Free old, long[] counters) {
    List<Gpu> devices = new ArrayList<>();
    for (Gpu device : old.devices()) {
      devices.add(new Gpu(device.id(), Math.toIntExact(counters[FIRST_GPU + devices.size()])));
    }
    return new Free(counters[CPU], counters[MEMORY], old.takenPorts(), devices);
  }
}
