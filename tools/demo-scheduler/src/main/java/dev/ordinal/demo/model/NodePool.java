package dev.ordinal.demo.model;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The nodes in order, with figures derived from their capacities. Immutable. */
public final class NodePool {
  private final List<Node> nodes;
  private final Map<String, Node> nodesByName = new HashMap<>();

  private final long largestCpuMilli;
  private final long largestMemoryMib;
  private final long largestGpuMilli;

  /**
   * A cluster of these nodes.
   *
   * @param nodes node i has position i; at least one
   * @throws IllegalArgumentException if a position or a name is not right
   */
  public NodePool(List<Node> nodes) {
    checkArgument(!nodes.isEmpty(), "a cluster needs a node");
    this.nodes = List.copyOf(nodes);
    for (int position = 0; position < nodes.size(); position++) {
      Node node = this.nodes.get(position);
      checkArgument(
          node.position() == position,
          "node %s is number %s and says position %s",
          node.name(),
          position,
          node.position());
      checkArgument(
          nodesByName.put(node.name(), node) == null, "two nodes are named %s", node.name());
    }
    this.largestCpuMilli = this.nodes.stream().mapToLong(n -> n.shape().cpuMilli()).max().orElse(0);
    this.largestMemoryMib =
        this.nodes.stream().mapToLong(n -> n.shape().memoryMib()).max().orElse(0);
    this.largestGpuMilli = this.nodes.stream().mapToLong(n -> n.shape().gpuMilli()).max().orElse(0);
  }

  /** A node of each shape; {@code name} is the format of their positions. */
  public static NodePool of(String name, List<NodeShape> shapes) {
    List<Node> nodes = new ArrayList<>();
    shapes.forEach(shape -> nodes.add(new Node(nodes.size(), name.formatted(nodes.size()), shape)));
    return new NodePool(nodes);
  }

  public List<Node> nodes() {
    return nodes;
  }

  public int size() {
    return nodes.size();
  }

  public Node node(int position) {
    return nodes.get(position);
  }

  public Optional<Node> node(String name) {
    return Optional.ofNullable(nodesByName.get(name));
  }

  /** At least 1, so that it is safe as a divisor. */
  public long largestCpuMilli() {
    return Math.max(1, largestCpuMilli);
  }

  /** At least 1, so that it is safe as a divisor. */
  public long largestMemoryMib() {
    return Math.max(1, largestMemoryMib);
  }

  /** At least 1, so that it is safe as a divisor. */
  public long largestGpuMilli() {
    return Math.max(1, largestGpuMilli);
  }
}
