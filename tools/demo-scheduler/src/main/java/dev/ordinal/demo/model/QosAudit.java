package dev.ordinal.demo.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks that no task waits where stopping lower classes would make room. It shares no code with
 * the engine.
 */
public final class QosAudit {
  private QosAudit() {}

  /** Describes each such task. Tasks without a class are not judged. */
  public static List<String> faults(
      NodePool cluster, List<Placement> running, List<PendingTask> waiting) {
    Map<Node, List<Placement>> byNode =
        running.stream().collect(Collectors.groupingBy(Placement::node));
    List<String> faults = new ArrayList<>();
    for (PendingTask task : waiting) {
      Qos qos = task.qos();
      if (qos != null) {
        cluster.nodes().stream()
            .filter(node ->
                fits(task.request(), qos, node.shape(), byNode.getOrDefault(node, List.of())))
            .findFirst()
            .ifPresent(node ->
                faults.add(
                    "%s of class %s waits, but fits on %s without the lower classes"
                        .formatted(task.name(), qos.label(), node.name())));
      }
    }
    return faults;
  }

  private static boolean fits(
      ResourceRequest wanted, Qos qos, NodeShape node, List<Placement> running) {
    long cpu = wanted.cpuMilli();
    long memory = wanted.memoryMib();
    int[] gpus = new int[node.gpus()];
    for (Placement each : running) {
      if (Objects.requireNonNull(each.task().qos()).precedence() >= qos.precedence()) {
        ResourceRequest staying = each.task().request();
        cpu += staying.cpuMilli();
        memory += staying.memoryMib();
        each.devices().indices().forEach(index -> gpus[index] += staying.gpuMilli());
      }
    }
    return cpu <= node.cpuMilli()
        && memory <= node.memoryMib()
        && (wanted.models().isEmpty() || wanted.models().contains(node.model()))
        && IntStream.of(gpus)
                .filter(used -> used + wanted.gpuMilli() <= DeviceSet.DEVICE_MILLI)
                .count()
            >= wanted.gpus();
  }
}
