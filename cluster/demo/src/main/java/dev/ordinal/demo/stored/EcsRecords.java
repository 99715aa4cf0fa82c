package dev.ordinal.demo.stored;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.base.Strings;
import com.google.common.collect.Lists;
import dev.ordinal.demo.model.DeviceSet;
import dev.ordinal.demo.model.Node;
import dev.ordinal.demo.model.NodeShape;
import dev.ordinal.demo.model.PendingTask;
import dev.ordinal.demo.model.Placement;
import dev.ordinal.demo.model.ResourceRequest;
import dev.ordinal.demo.workload.PlacementWorkload;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.AccountSetting;
import dev.ordinal.manager.model.ArnFormat;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Resource;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.GpuRequirements;
import dev.ordinal.scheduler.chain.Gpu;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates a workload into the records of ECS. A node is a container instance, and each distinct
 * request is a task definition.
 *
 * <p>A thousandth of a core counts as one CPU unit, because rounding to 1,024ths would change which
 * tasks fit.
 */
public final class EcsRecords {
  public static final String CLUSTER = "default";
  public static final Realm REALM = new Realm("us-east-1", "000000000000");

  private static final ArnFormat ARNS =
      new ArnFormat(REALM, Set.copyOf(AccountSetting.ARN_FORMATS));
  private static final Pattern PLAIN_NAME = Pattern.compile("[\\w.-]{1,32}");
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();

  private final PlacementWorkload workload;
  private final int idDigits;
  private final Map<String, Node> nodesById = new HashMap<>();
  private final Map<String, PendingTask> tasksById = new HashMap<>();
  private final Map<ResourceRequest, TaskDefinition> definitions = new LinkedHashMap<>();

  public EcsRecords(PlacementWorkload workload) {
    this.workload = workload;
    this.idDigits = Integer.toString(workload.cluster().size()).length();
    workload.cluster().nodes().forEach(node -> nodesById.put(id(node), node));
    for (PendingTask task : workload.tasks()) {
      tasksById.put(id(task), task);
      definitions.computeIfAbsent(
          task.request(), request -> define("size-" + (definitions.size() + 1), request));
    }
  }

  public PlacementWorkload workload() {
    return workload;
  }

  /** IDs sort in the order of the nodes, because the planner breaks ties by ID. */
  public String id(Node node) {
    return "i" + Strings.padStart(Integer.toString(node.position()), idDigits, '0');
  }

  /** The name if it is short and plain, or else a UUID, which is longer than any such name. */
  public static String id(PendingTask task) {
    return PLAIN_NAME.matcher(task.name()).matches()
        ? task.name()
        : TaskTemplate.id(task.name(), 0);
  }

  /** Throws {@link IllegalArgumentException} if the workload has no such task. */
  public PendingTask task(String id) {
    PendingTask task = tasksById.get(id);
    checkArgument(task != null, "%s is not a task of the workload", id);
    return task;
  }

  /** Throws {@link IllegalArgumentException} if the workload has no such task, node or devices. */
  public Placement placement(String task, String instance, List<String> gpuIds) {
    Node node = nodesById.get(instance);
    checkArgument(node != null, "task %s is on %s, which is not in the cluster", task, instance);
    return new Placement(task(task), node, DeviceSet.of(Lists.transform(gpuIds, Integer::valueOf)));
  }

  /** The request must be that of a task of the workload. */
  public TaskDefinition definition(ResourceRequest request) {
    return Objects.requireNonNull(definitions.get(request));
  }

  List<TaskDefinition> definitions() {
    return List.copyOf(definitions.values());
  }

  /** The node's name is the ID of the machine. */
  ContainerInstance instance(Node node, Moment now) {
    NodeShape shape = node.shape();
    return new ContainerInstance(
        ARNS.instance(CLUSTER, id(node)),
        node.name(),
        ContainerInstance.Status.ACTIVE,
        null,
        resources(shape.cpuMilli(), shape.memoryMib(), shape.gpus()),
        attributes(shape),
        now,
        null,
        null);
  }

  /** The resources of an instance. The index of a GPU is its ID. */
  public static List<Resource> resources(long cpu, long memory, int gpus) {
    List<Resource> resources = new ArrayList<>();
    resources.add(Resource.amount(Resource.CPU, cpu));
    resources.add(Resource.amount(Resource.MEMORY, memory));
    if (gpus > 0) {
      resources.add(
          Resource.taken(
              Resource.GPU, IntStream.range(0, gpus).mapToObj(Integer::toString).toList()));
    }
    return resources;
  }

  /** The instance type and the GPU model of such a node. */
  public static List<Attribute> attributes(NodeShape shape) {
    List<Attribute> attributes = new ArrayList<>();
    attributes.add(
        Attribute.of(
            "ecs.instance-type",
            shape.gpus() == 0 ? "CPU only" : (shape.model() + " GPU").strip()));
    if (!shape.model().isEmpty()) {
      attributes.add(Attribute.of(Gpu.MODEL, shape.model()));
    }
    return attributes;
  }

  private static TaskDefinition define(String family, ResourceRequest request) {
    GpuNeed gpu = new GpuNeed(request.gpus(), request.gpuMilli(), request.models());
    return MAPPER.treeToValue(
        definitionJson(REALM, family, request.cpuMilli(), request.memoryMib(), gpu),
        TaskDefinition.class);
  }

  /** The first revision of a task definition with one container of this size. */
  public static ObjectNode definitionJson(
      Realm realm, String family, long cpu, long memory, GpuNeed gpu) {
    ObjectNode definition =
        MAPPER
            .createObjectNode()
            .put("taskDefinitionArn", realm.arn(Realm.Kind.TASK_DEFINITION, family + ":1"))
            .put("family", family)
            .put("revision", 1)
            .put("status", TaskDefinition.Status.ACTIVE.name());
    definition
        .putArray("containerDefinitions")
        .addObject()
        .put("name", "main")
        .put("image", "demo")
        .put("essential", true)
        .put("cpu", cpu)
        .put("memory", memory)
        .set("resourceRequirements", MAPPER.valueToTree(GpuRequirements.of(gpu)));
    return definition;
  }
}
