package dev.ordinal.batch.aws;

import dev.ordinal.batch.ImageDefinitions;
import dev.ordinal.manager.api.ApiRequest;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.placement.TaskSize;
import dev.ordinal.scheduler.chain.GpuNeed;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Translates a job definition to a task definition of the same name. */
final class DefinitionTranslation {
  private static final List<String> OF_CONTAINER =
      List.of(
          "image",
          "command",
          "environment",
          "user",
          "privileged",
          "readonlyRootFilesystem",
          "mountPoints",
          "ulimits",
          "linuxParameters",
          "logConfiguration",
          "secrets",
          "repositoryCredentials");
  private static final List<String> OF_TASK = List.of("volumes", "runtimePlatform");

  /** The lists that Amazon sends for every container, even if they are empty. */
  private static final List<String> LISTS =
      List.of(
          "command",
          "environment",
          "mountPoints",
          "resourceRequirements",
          "secrets",
          "ulimits",
          "volumes");

  private DefinitionTranslation() {}

  /** Holds what a job definition runs. */
  record Defined(
      @Nullable String jobDefinitionName,
      @Nullable String type,
      @Nullable ContainerSettings containerProperties,
      @Nullable NodeSettings nodeProperties) {}

  /** Returns the request for RegisterTaskDefinition, or throws why no job could run. */
  static ObjectNode of(JsonNode sent) {
    Defined defined = BatchCall.bind(sent, Defined.class);
    JobTerms terms = BatchCall.bind(sent, JobTerms.class);
    var _ = terms.rules();
    var _ = terms.limits();
    String name = ApiRequest.given(defined.jobDefinitionName, "jobDefinitionName");
    if ("container".equals(defined.type) && defined.nodeProperties == null) {
      TaskSize size = ApiRequest.given(defined.containerProperties, "containerProperties").size();
      return task(name, (ObjectNode) sent.get("containerProperties"), size);
    } else if (!"multinode".equals(defined.type) || defined.containerProperties != null) {
      throw EcsException.client(
          "The type is container with containerProperties, or multinode with nodeProperties.");
    }
    TaskSize size =
        ApiRequest.given(defined.nodeProperties, "nodeProperties")
            .ranks(NodeSettings.NONE)
            .getFirst()
            .size();
    List<ObjectNode> tasks =
        sent.at("/nodeProperties/nodeRangeProperties")
            .valueStream()
            .map(range -> range.deepCopy().withObjectProperty("container"))
            .map(
                container -> task(name, container.without(List.of("command", "environment")), size))
            .distinct()
            .toList();
    if (tasks.size() > 1
        || containers(sent).map(DefinitionTranslation::allowsCommands).distinct().count() > 1) {
      throw EcsException.client("Node ranges may differ only in command and environment.");
    }
    return tasks.getFirst().put("networkMode", "host");
  }

  private static ObjectNode task(String name, ObjectNode properties, TaskSize size) {
    ObjectNode container =
        properties
            .deepCopy()
            .retain(OF_CONTAINER)
            .put("name", "default")
            .put("cpu", Objects.requireNonNullElse(size.cpu(), ImageDefinitions.CPU))
            .put("memory", Objects.requireNonNullElse(size.memory(), ImageDefinitions.MEMORY));
    var _ = BatchCall.bind(container, ContainerDefinition.class); // Refuses fields of a wrong type.
    GpuNeed gpus = size.gpuNeed();
    if (gpus != null && gpus.count() > 0) {
      container
          .putArray("resourceRequirements")
          .addObject()
          .put("type", "GPU")
          .put("value", size.gpus());
    }
    ObjectNode logs = container.withObjectProperty("logConfiguration");
    logs.putIfAbsent("logDriver", logs.stringNode("awslogs"));
    if (logs.get("logDriver").asString().equals("awslogs")) {
      ObjectNode options = logs.withObjectProperty("options");
      options.putIfAbsent("awslogs-group", logs.stringNode("/aws/batch/job"));
      options.putIfAbsent("awslogs-stream-prefix", logs.stringNode(name));
    }
    ObjectNode task = properties.deepCopy().retain(OF_TASK).put("family", name);
    properties.optional("jobRoleArn").ifPresent(role -> task.set("taskRoleArn", role));
    task.putArray("containerDefinitions").add(container);
    return task;
  }

  /** Returns the fields of a container that AWS Batch has too. */
  static ObjectNode described(ContainerDefinition container) {
    return BatchCall.MAPPER.<ObjectNode>valueToTree(container).retain(OF_CONTAINER);
  }

  /** Returns the container of a job definition, or that of each node range. */
  static Stream<ObjectNode> containers(JsonNode sent) {
    return Stream.concat(
            Stream.of(sent.path("containerProperties")),
            sent.at("/nodeProperties/nodeRangeProperties")
                .valueStream()
                .map(range -> range.path("container")))
        .filter(JsonNode::isObject)
        .map(ObjectNode.class::cast);
  }

  static boolean allowsCommands(JsonNode container) {
    return container.path("enableExecuteCommand").asBoolean(false);
  }

  static void addMissingLists(ObjectNode container) {
    LISTS.forEach(container::withArrayProperty);
  }
}
