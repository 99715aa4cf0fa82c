package dev.ordinal.experiment.cell;

import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeResource;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.experiment.plan.ClusterView;
import dev.ordinal.experiment.stored.StoreLayout;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/**
 * Two-level scheduling, as the Omega paper models Mesos (section 3.3). The scheduler that has
 * waited longest is offered all free resources, which are locked until it answers. Making an offer
 * takes no time.
 */
final class Offers {
  /** The whole cluster. */
  private final List<Part> parts;

  /** The resources that are free and not offered. */
  private final ClusterView pool;

  private final Deque<Runnable> waiting = new ArrayDeque<>();

  private record Part(Node node, NodeResource resource) {
    static List<Part> of(NodePool cluster) {
      List<Part> parts = new ArrayList<>();
      for (Node node : cluster.nodes()) {
        StoreLayout.resources(node).forEach(resource -> parts.add(new Part(node, resource)));
      }
      return parts;
    }

    long free(ClusterView view) {
      return view.free(node, resource);
    }

    void add(ClusterView view, long amount) {
      view.adjust(node, resource, amount);
    }
  }

  /** Starts with everything that is free in {@code view}. */
  Offers(ClusterView view) {
    this.parts = Part.of(view.cluster());
    this.pool = emptied(view.cluster(), parts);
    parts.forEach(part -> part.add(pool, part.free(view)));
  }

  /** A scheduler that gets offers. */
  final class Framework implements Access {
    private final ClusterView offered = emptied(pool.cluster(), parts);

    @Override
    public ClusterView view() {
      return offered;
    }

    @Override
    public void request(Runnable look) {
      waiting.add(() -> {
        move(pool, offered);
        look.run();
      });
      offer();
    }

    @Override
    public void settle(List<Placement> placements) {
      placements.forEach(offered::claim);
      move(offered, pool);
      offer();
    }

    @Override
    public void ended(Placement placement) {
      pool.release(placement);
      offer();
    }
  }

  private void offer() {
    if (!waiting.isEmpty() && parts.stream().anyMatch(part -> part.free(pool) > 0)) {
      waiting.remove().run();
    }
  }

  private static ClusterView emptied(NodePool cluster, List<Part> parts) {
    ClusterView empty = new ClusterView(cluster);
    parts.forEach(part -> part.add(empty, -part.free(empty)));
    return empty;
  }

  private void move(ClusterView from, ClusterView to) {
    for (Part part : parts) {
      long free = part.free(from);
      if (free > 0) {
        part.add(to, free);
        part.add(from, -free);
      }
    }
  }
}
