package dev.ordinal.experiment.stored;

import dev.ordinal.client.Key;
import dev.ordinal.client.Value;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodeResource;
import dev.ordinal.demo.model.NodeShape;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.json.JsonMapper;

/**
 * Where a cluster and its placements lie in the store.
 *
 * <pre>
 * node/NAME          what the node is, a {@link NodeShape}
 * node/NAME/cpu      counter: free thousandths of a core, 0 to capacity
 * node/NAME/mem      counter: free mebibytes, 0 to capacity
 * node/NAME/gpu/I    counter: free thousandths of device I, 0 to 1000
 * task/NAME          where a task was placed, a {@link TaskRecord}
 * </pre>
 *
 * The counters' bounds are the capacity, so that no transaction can overcommit a node, whatever the
 * scheduler that wrote it believed.
 */
public final class StoreLayout {
  public static final Key NODES = Key.of("node/");
  public static final Key TASKS = Key.of("task/");

  private StoreLayout() {}

  public static Key node(Node node) {
    return Key.of("node/" + node.name());
  }

  /** The counter of what is free of a resource. */
  public static Key free(Node node, NodeResource resource) {
    String name = "node/" + node.name();
    return switch (resource) {
      case NodeResource.Cpu() -> Key.of(name + "/cpu");
      case NodeResource.Memory() -> Key.of(name + "/mem");
      case NodeResource.Gpu(int index) -> Key.of(name + "/gpu/" + index);
    };
  }

  /** Everything of a node that is divided among tasks. */
  public static List<NodeResource> resources(Node node) {
    List<NodeResource> resources = new ArrayList<>();
    resources.add(new NodeResource.Cpu());
    resources.add(new NodeResource.Memory());
    for (int index = 0; index < node.shape().gpus(); index++) {
      resources.add(new NodeResource.Gpu(index));
    }
    return resources;
  }

  public static Key task(String name) {
    return Key.of("task/" + name);
  }

  /** Records are JSON: readable, fields by name. */
  public static Value encode(Object content) {
    return Value.of(JsonMapper.shared().writeValueAsBytes(content));
  }
}
