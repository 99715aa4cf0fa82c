package dev.ordinal.demo.workload;

import dev.ordinal.demo.engine.Strategies;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.run.DemoPolicy;
import dev.ordinal.demo.stored.EcsRecords;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Obstacle;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** The planner alone, without a store: all tasks of a list arrive, and none leaves. */
public record Run(List<Placement> placements, Map<PendingTask, Failure> unplaced) {
  private static final Rules ANYWHERE = new Rules("", List.of(), false, List.of());

  /** The state in which a task found no place. */
  public record Failure(Fleet fleet, Need need) {
    long count(Obstacle obstacle) {
      return fleet.instances().stream()
          .filter(instance -> Planner.obstacle(instance, need, ANYWHERE) == obstacle)
          .count();
    }
  }

  public static Run of(NodePool cluster, List<PendingTask> tasks, DemoPolicy policy, long seed) {
    EcsRecords records = new EcsRecords(new PlacementWorkload(cluster, tasks));
    List<Instance> instances =
        cluster.nodes().stream().map(node -> empty(records.id(node), node.shape())).toList();
    Planner planner = new Planner(instances, new SplittableRandom(seed));
    Rules rules = new Rules("", List.of(), false, List.of(Strategies.of(policy, cluster)));
    List<Placement> placements = new ArrayList<>();
    Map<PendingTask, Failure> unplaced = new LinkedHashMap<>();
    for (PendingTask task : tasks) {
      Need need = Needs.of(records.definition(task.request()));
      Optional<Instance> chosen = planner.tryPlace(need, rules, planner.choice(rules));
      if (chosen.isEmpty()) {
        unplaced.put(task, new Failure(planner.fleet(), need));
      } else {
        List<String> gpus = chosen.get().free().gpusFor(need.gpu());
        placements.add(records.placement(EcsRecords.id(task), chosen.get().id(), gpus));
      }
    }
    return new Run(placements, unplaced);
  }

  private static Instance empty(String id, NodeShape shape) {
    List<Gpu> gpus =
        IntStream.range(0, shape.gpus()).mapToObj(index -> new Gpu("" + index, Gpu.WHOLE)).toList();
    return new Instance(
        id,
        true,
        new Instance.Agent(true, "", "", 0),
        new Free(shape.cpuMilli(), shape.memoryMib(), new TreeSet<>(), gpus),
        new TreeMap<>(Map.of(Gpu.MODEL, shape.model())),
        new TreeMap<>());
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
