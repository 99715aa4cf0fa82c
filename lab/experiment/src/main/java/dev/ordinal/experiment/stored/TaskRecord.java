package dev.ordinal.experiment.stored;

import static com.google.common.base.Preconditions.checkArgument;

import dev.ordinal.client.Value;
import dev.ordinal.demo.model.DeviceSet;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodePool;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * What the store holds under {@code task/NAME}: where the task was placed, and by whom.
 *
 * @param gpus indices of the node's devices, ascending
 */
public record TaskRecord(String node, List<Integer> gpus, String scheduler) {
  public TaskRecord {
    gpus = List.copyOf(gpus);
  }

  public static TaskRecord of(Placement placement, String scheduler) {
    return new TaskRecord(placement.node().name(), placement.devices().indices(), scheduler);
  }

  public Value encode() {
    return StoreLayout.encode(this);
  }

  /**
   * The record that {@code value} holds.
   *
   * @throws IllegalArgumentException if it is not one
   */
  public static TaskRecord decode(Value value) {
    try {
      return JsonMapper.shared().readValue(value.toBytes(), TaskRecord.class);
    } catch (JacksonException e) {
      throw new IllegalArgumentException(
          "not a TaskRecord: %s (%s)".formatted(value, e.getOriginalMessage()), e);
    }
  }

  /**
   * The placement that it stands for.
   *
   * @throws IllegalArgumentException if the cluster has no such node, or the node no such devices
   */
  public Placement placement(PendingTask task, NodePool cluster) {
    Optional<Node> placedOn = cluster.node(node);
    checkArgument(
        placedOn.isPresent(),
        "task %s is on node %s, which is not in the cluster",
        task.name(),
        node);
    return new Placement(task, placedOn.get(), DeviceSet.of(gpus));
  }
}
