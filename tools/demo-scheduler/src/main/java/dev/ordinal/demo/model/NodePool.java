package dev.ordinal.demo.model;

import static com.google.common.base.Preconditions.checkArgument;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The nodes in order, with figures derived from their capacities. Immutable. */
public final class NodePool {
  private final List<Node> nodes;
  private final Map<String, Node> nodesByName = new HashMap<>();

  /** Number of each node's model, by position. */
  private final int[] models;

  private final Map<String, Integer> modelNumbers = new TreeMap<>();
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
    this.models = new int[nodes.size()];
    for (int position = 0; position < models.length; position++) {
      Node node = this.nodes.get(position);
      checkArgument(
          node.position() == position,
          "node %s is number %s and says position %s",
          node.name(),
          position,
          node.position());
      checkArgument(
          nodesByName.put(node.name(), node) == null, "two nodes are named %s", node.name());
      models[position] =
          modelNumbers.computeIfAbsent(node.shape().model(), model -> modelNumbers.size());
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
    return models.length;
  }

  public Node node(int position) {
    return nodes.get(position);
  }

  public Optional<Node> node(String name) {
    return Optional.ofNullable(nodesByName.get(name));
  }

  /** The number of the node's model among the models of this cluster. */
  public int model(int position) {
    return models[position];
  }

  /** For each model number, whether {@code wanted} contains it. An empty list allows all. */
  public boolean[] modelsIn(List<String> wanted) {
    boolean[] allowed = new boolean[modelNumbers.size()];
    for (Map.Entry<String, Integer> model : modelNumbers.entrySet()) {
      allowed[model.getValue()] = wanted.isEmpty() || wanted.contains(model.getKey());
    }
    return allowed;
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
