package dev.ordinal.bench.placement;

import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.workload.BuiltInWorkload;
import dev.ordinal.demo.workload.PlacementWorkload;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/** The capacities of the nodes, and the requests that tasks make in turn. */
public record ClusterTrace(List<Resources> nodes, List<Resources> requests) {
  public ClusterTrace {
    nodes = List.copyOf(nodes);
    requests = List.copyOf(requests);
  }

  /** The openb trace. Its scarcest resource is GPU. */
  public static ClusterTrace builtIn() {
    return of(BuiltInWorkload.load());
  }

  public static ClusterTrace of(PlacementWorkload workload) {
    return new ClusterTrace(
        workload.cluster().nodes().stream()
            .map(Node::shape)
            .map(node -> new Resources(node.cpuMilli(), node.memoryMib(), node.gpuMilli()))
            .toList(),
        workload.tasks().stream()
            .map(PendingTask::request)
            .map(task -> new Resources(task.cpuMilli(), task.memoryMib(), task.gpuTotalMilli()))
            .toList());
  }

  /** The same requests, on nodes that each have {@code factor} times their capacity. */
  public ClusterTrace withNodesTimes(int factor) {
    return new ClusterTrace(nodes.stream().map(node -> node.times(factor)).toList(), requests);
  }

  /** What the task with this number needs. */
  public Resources need(long task) {
    return requests.get((int) (task % requests.size()));
  }

  /**
   * The resources that {@code bindings} leave on each node.
   *
   * @throws IllegalStateException if they overbook one
   */
  public List<Resources> freeWith(List<Binding> bindings) {
    return List.of(new ClusterCache(this, bindings).freeAfter(List.of()));
  }

  /** Whether a task needs some of the scarcest resource, and fits on an empty node. */
  public boolean hasWork() {
    ToLongFunction<Resources> scarcest = scarcest();
    return requests.stream()
        .distinct()
        .anyMatch(need -> scarcest.applyAsLong(need) > 0 && fitsAnEmptyNode(need));
  }

  boolean fitsAnEmptyNode(Resources need) {
    return nodes.stream().anyMatch(node -> node.covers(need));
  }

  /** The resource that the tasks use up first. */
  ToLongFunction<Resources> scarcest() {
    return Stream.<ToLongFunction<Resources>>of(
            Resources::gpuMilli, Resources::cpuMilli, Resources::memoryMib)
        .filter(resource -> capacity(resource) > 0)
        .max(
            Comparator.comparingDouble(resource ->
                (double) requests.stream().mapToLong(resource).sum() / capacity(resource)))
        .orElse(Resources::cpuMilli);
  }

  long capacity(ToLongFunction<Resources> resource) {
    return nodes.stream().mapToLong(resource).sum();
  }
}
