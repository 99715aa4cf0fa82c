package dev.ordinal.experiment.plan;

import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.scheduler.chain.Choice;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.GpuNeed;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/** Gives the nodes and tasks of a workload to the shipped {@link Planner}. */
public final class Planning {
  private Planning() {}

  /** Returns the nodes without tasks. An instance has the name of its node as its ID. */
  public static Fleet emptyFleet(NodePool nodes) {
    return Fleet.of(nodes.nodes().stream().map(Planning::instance).toList());
  }

  private static Instance instance(Node node) {
    NodeShape shape = node.shape();
    return new Instance(
        node.name(),
        true,
        new Instance.Agent(true, "", "", 0),
        new Free(shape.cpuMilli(), shape.memoryMib(), new TreeSet<>(), shape.gpus()),
        new TreeMap<>(Collections.singletonMap(Gpu.MODEL, shape.model())),
        new TreeMap<>());
  }

  public static Need need(ResourceRequest request) {
    GpuNeed gpu = new GpuNeed(request.gpus(), request.gpuMilli(), request.models());
    return new Need(request.cpuMilli(), request.memoryMib(), List.of(), List.of(), gpu, List.of());
  }

  /**
   * Places a task, and chooses its alternatives.
   *
   * @return at most {@code placesMax} instances as they were before, the chosen one first; empty if
   *     the task fits nowhere
   */
  public static List<Instance> place(Planner planner, Need need, Rules rules, int placesMax) {
    Choice choice = planner.choice(rules);
    List<Instance> places = new ArrayList<>();
    Optional<Instance> next = planner.tryPlace(need, rules, choice);
    while (next.isPresent()) {
      places.add(next.get());
      next =
          places.size() < placesMax
              ? planner.choose(need, rules, choice, places)
              : Optional.empty();
    }
    return places;
  }
}
