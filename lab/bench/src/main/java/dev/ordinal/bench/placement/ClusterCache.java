package dev.ordinal.bench.placement;

import java.util.List;
import java.util.function.ToLongFunction;

/** One scheduler's copy of the free resources. It checks each commit for overbooking. */
final class ClusterCache {
  private final ClusterTrace trace;
  private final Resources[] free;
  private final int[] placementsSeen;
  private final ToLongFunction<Resources> scarcest;
  private final long capacity;
  private long used;

  ClusterCache(ClusterTrace trace, List<Binding> present) {
    this.trace = trace;
    this.free = trace.nodes().toArray(Resources[]::new);
    this.placementsSeen = new int[free.length];
    this.scarcest = trace.scarcest();
    this.capacity = trace.capacity(scarcest);
    present.forEach(this::take);
  }

  /** Throws {@link IllegalStateException} if the commit overbooks a node. */
  void apply(List<Binding> ended, List<Binding> placed) {
    for (Binding binding : ended) {
      Resources need = trace.need(binding.task());
      free[binding.node()] = free[binding.node()].plus(need);
      used -= scarcest.applyAsLong(need);
    }
    for (Binding binding : placed) {
      take(binding);
      placementsSeen[binding.node()]++;
    }
  }

  /** Takes over what the store itself has counted for {@code node}. */
  void set(int node, Resources measured) {
    used += scarcest.applyAsLong(free[node]) - scarcest.applyAsLong(measured);
    free[node] = measured;
  }

  private void take(Binding binding) {
    Resources need = trace.need(binding.task());
    Resources room = free[binding.node()];
    if (!room.covers(need)) {
      throw new IllegalStateException(
          "node %d is overbooked: task %d took %s of %s"
              .formatted(binding.node(), binding.task(), need, room));
    }
    free[binding.node()] = room.minus(need);
    used += scarcest.applyAsLong(need);
  }

  /** A copy of each node's free resources, as they will be after {@code ends}. */
  Resources[] freeAfter(List<Binding> ends) {
    Resources[] copy = free.clone();
    ends.forEach(end -> copy[end.node()] = copy[end.node()].plus(trace.need(end.task())));
    return copy;
  }

  int placementsSeen(int node) {
    return placementsSeen[node];
  }

  /** The allocated share of the scarcest resource. */
  double allocation() {
    return (double) used / capacity;
  }
}
