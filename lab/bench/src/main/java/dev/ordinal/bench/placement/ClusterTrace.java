package dev.ordinal.bench.placement;

import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.workload.BuiltInWorkload;
import dev.ordinal.demo.workload.PlacementWorkload;
import java.util.List;

/** The capacities of the nodes, and the requests that tasks make in turn. */
public record ClusterTrace(List<Resources> nodes, List<Resources> requests) {
  public ClusterTrace {
    nodes = List.copyOf(nodes);
    requests = List.copyOf(requests);
  }

  /** The openb trace. Its scarcest resource is GPU. */
  public static ClusterTrace builtIn() {
    PlacementWorkload workload = BuiltInWorkload.load();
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

  /** What the task with this number needs. */
  public Resources need(long task) {
    return requests.get((int) (task % requests.size()));
  }

  long gpuMilli() {
    return nodes.stream().mapToLong(Resources::gpuMilli).sum();
  }
}
