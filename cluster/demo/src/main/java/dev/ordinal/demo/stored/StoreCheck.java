package dev.ordinal.demo.stored;

import static dev.ordinal.demo.stored.EcsRecords.CLUSTER;
import static java.nio.charset.StandardCharsets.UTF_8;

import dev.ordinal.client.Content;
import dev.ordinal.client.Counter;
import dev.ordinal.client.Key;
import dev.ordinal.client.Row;
import dev.ordinal.client.Value;
import dev.ordinal.demo.model.Audit;
import dev.ordinal.demo.model.DeviceSet;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodeResource;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.QosAudit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks the rows of a store against a workload. It reads the keys that cluster/README.md describes
 * with its own code, because it has to find the engine's mistakes.
 */
public final class StoreCheck {
  /** The prefix of the tasks' records. */
  public static final Key TASKS = Key.of("ecs/tasks/" + CLUSTER + "/");

  private final EcsRecords records;
  private final Map<Key, Content> contents = new HashMap<>();
  private final List<Placement> placements = new ArrayList<>();
  private final Set<String> stored = new HashSet<>();
  private final List<String> faults = new ArrayList<>();

  private StoreCheck(EcsRecords records) {
    this.records = records;
  }

  /**
   * Describes what is wrong. The result is empty if the store has exactly the acknowledged
   * placements, no node is overbooked, every counter matches the tasks, and no task waits for the
   * capacity of a lower class.
   *
   * @param rows all rows at one order ID
   * @param acknowledged without those that were preempted
   */
  public static List<String> faults(
      EcsRecords records, List<Row> rows, List<Placement> acknowledged) {
    StoreCheck check = new StoreCheck(records);
    rows.forEach(check::read);
    check.compareCounters();
    Audit.violations(check.placements).forEach(violation -> check.faults.add(violation.toString()));
    check.faults.addAll(Audit.differences(check.placements, acknowledged));
    check.faults.addAll(
        QosAudit.faults(records.workload().cluster(), check.placements, check.neverPlaced()));
    return check.faults;
  }

  private List<PendingTask> neverPlaced() {
    return records.workload().tasks().stream()
        .filter(task -> !stored.contains(EcsRecords.id(task)))
        .toList();
  }

  private void read(Row row) {
    if (!row.key().startsWith(TASKS)) {
      contents.put(row.key(), row.content());
      return;
    }
    stored.add(lastPart(row.key().text()));
    try {
      JsonNode task = JsonMapper.shared().readTree(row.value().toBytes());
      if (task.required("lastStatus").asString().equals("STOPPED")) {
        return;
      }
      String instance = lastPart(task.required("containerInstanceArn").asString());
      List<String> gpus = task.findPath("gpuIds").valueStream().map(JsonNode::asString).toList();
      placements.add(records.placement(lastPart(row.key().text()), instance, gpus));
    } catch (JacksonException | IllegalArgumentException | IllegalStateException e) {
      faults.add("%s: %s".formatted(row.key(), e.getMessage()));
    }
  }

  private static String lastPart(String path) {
    return path.substring(path.lastIndexOf('/') + 1);
  }

  private void compareCounters() {
    Map<Node, List<Placement>> byNode =
        placements.stream().collect(Collectors.groupingBy(Placement::node));
    for (Node node : records.workload().cluster().nodes()) {
      Map<NodeResource, Long> used = new HashMap<>();
      for (Placement placement : byNode.getOrDefault(node, List.of())) {
        placement.forEachClaim((resource, amount) -> used.merge(resource, amount, Long::sum));
      }
      NodeShape shape = node.shape();
      expect(
          key("free", node, "cpu"),
          shape.cpuMilli() - used.getOrDefault(new NodeResource.Cpu(), 0L));
      expect(
          key("free", node, "memory"),
          shape.memoryMib() - used.getOrDefault(new NodeResource.Memory(), 0L));
      for (int index = 0; index < shape.gpus(); index++) {
        expectGpu(node, index, used.getOrDefault(new NodeResource.Gpu(index), 0L));
      }
    }
  }

  /** An unused GPU has no row, one that is taken whole has a value, and a shared one a counter. */
  private void expectGpu(Node node, int index, long usedMilli) {
    Key key =
        key(
            "gpus",
            node,
            UUID.nameUUIDFromBytes(Integer.toString(index).getBytes(UTF_8)).toString());
    Content content = contents.get(key);
    boolean isUnused = usedMilli == 0 && content == null;
    boolean isTakenWhole = usedMilli == DeviceSet.DEVICE_MILLI && content instanceof Value;
    if (!isUnused && !isTakenWhole) {
      expect(key, DeviceSet.DEVICE_MILLI - usedMilli);
    }
  }

  private Key key(String kind, Node node, String resource) {
    return Key.of(String.join("/", "ecs", kind, CLUSTER, records.id(node), resource));
  }

  private void expect(Key key, long free) {
    Content content = contents.get(key);
    if (!(content instanceof Counter counter) || counter.value() != free) {
      faults.add(
          "%s should show %d as free, and is %s"
              .formatted(key, free, content == null ? "missing" : content));
    }
  }
}
