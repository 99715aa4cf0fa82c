package dev.ordinal.demo.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Checks placements after the fact. It shares no code with the schedulers, because it has to find
 * their mistakes.
 */
public final class Audit {
  private Audit() {}

  /** Something that is wrong with a set of placements. */
  public sealed interface Violation {
    /**
     * More is taken of a resource than there is.
     *
     * @param used in the unit of the resource
     */
    record Overcommitted(Node node, NodeResource resource, long used, long capacity)
        implements Violation {}

    /** A task has {@code times} placements. */
    record PlacedTwice(PendingTask task, int times) implements Violation {}

    /** The node has a GPU model that the task does not accept. */
    record WrongModel(Placement placement) implements Violation {}
  }

  /** Every violation, ordered by kind; none if the placements are right. */
  public static List<Violation> violations(Collection<Placement> placements) {
    List<Violation> violations = new ArrayList<>();
    Map<String, List<Placement>> byTask = new TreeMap<>();
    Map<String, List<Placement>> byNode = new TreeMap<>();
    for (Placement placement : placements) {
      byTask.computeIfAbsent(placement.task().name(), _ -> new ArrayList<>()).add(placement);
      byNode.computeIfAbsent(placement.node().name(), _ -> new ArrayList<>()).add(placement);
      List<String> models = placement.task().request().models();
      if (!models.isEmpty() && !models.contains(placement.node().shape().model())) {
        violations.add(new Violation.WrongModel(placement));
      }
    }
    for (List<Placement> ofTask : byTask.values()) {
      if (ofTask.size() > 1) {
        violations.add(new Violation.PlacedTwice(ofTask.getFirst().task(), ofTask.size()));
      }
    }
    for (List<Placement> onNode : byNode.values()) {
      addOvercommitted(onNode.getFirst().node(), onNode, violations);
    }
    return violations;
  }

  /** Describes how the stored placements differ from the acknowledged ones. */
  public static List<String> differences(List<Placement> stored, List<Placement> acknowledged) {
    List<String> faults = new ArrayList<>();
    Set<Placement> left = new HashSet<>(acknowledged);
    if (left.size() != acknowledged.size()) {
      faults.add("a placement was acknowledged twice");
    }
    for (Placement placement : stored) {
      if (!left.remove(placement)) {
        faults.add("%s is in the store, but was never acknowledged".formatted(placement));
      }
    }
    left.forEach(lost -> faults.add("lost or changed: %s was acknowledged".formatted(lost)));
    return faults;
  }

  private static void addOvercommitted(
      Node node, List<Placement> placements, List<Violation> violations) {
    long cpuMilli = 0;
    long memoryMib = 0;
    long[] deviceMilli = new long[DeviceSet.DEVICES_MAX];
    for (Placement placement : placements) {
      ResourceRequest request = placement.task().request();
      cpuMilli += request.cpuMilli();
      memoryMib += request.memoryMib();
      for (int index : placement.devices().indices()) {
        deviceMilli[index] += request.gpuMilli();
      }
    }
    NodeShape shape = node.shape();
    check(node, new NodeResource.Cpu(), cpuMilli, shape.cpuMilli(), violations);
    check(node, new NodeResource.Memory(), memoryMib, shape.memoryMib(), violations);
    for (int index = 0; index < deviceMilli.length; index++) {
      long capacity = index < shape.gpus() ? DeviceSet.DEVICE_MILLI : 0;
      check(node, new NodeResource.Gpu(index), deviceMilli[index], capacity, violations);
    }
  }

  private static void check(
      Node node, NodeResource resource, long used, long capacity, List<Violation> violations) {
    if (used > capacity) {
      violations.add(new Violation.Overcommitted(node, resource, used, capacity));
    }
  }
}
