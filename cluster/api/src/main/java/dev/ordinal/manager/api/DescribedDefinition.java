package dev.ordinal.manager.api;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.SortedSet;
import java.util.TreeSet;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** A task definition in the form of the API, which differs from the stored one in a few fields. */
final class DescribedDefinition {
  private static final JsonMapper MAPPER = Times.SECONDS.mapper();

  private DescribedDefinition() {}

  /** The last one is stored as {@code INACTIVE}. */
  enum Status {
    ACTIVE,
    INACTIVE,
    DELETE_IN_PROGRESS;

    static Status of(TaskDefinition definition) {
      if (definition.isActive()) {
        return ACTIVE;
      }
      return definition.deleteRequestedAt() == null ? INACTIVE : DELETE_IN_PROGRESS;
    }
  }

  static JsonNode of(TaskDefinition definition) {
    ObjectNode described = MAPPER.valueToTree(definition);
    described.put("status", Status.of(definition).name());
    described.set("compatibilities", MAPPER.valueToTree(compatibilities(definition)));
    for (JsonNode container : described.path("containerDefinitions")) {
      for (JsonNode port : container.path("portMappings")) {
        setHostPort((ObjectNode) port, definition);
      }
    }
    return described;
  }

  private static void setHostPort(ObjectNode port, TaskDefinition definition) {
    if (port.has("containerPortRange")) {
      port.remove("hostPort");
    } else if (definition.isAwsvpc() || "host".equals(definition.networkMode())) {
      port.set("hostPort", port.path("containerPort"));
    }
  }

  /** The launch types that Amazon would allow, and those that were asked for. All of them run. */
  private static SortedSet<String> compatibilities(TaskDefinition definition) {
    SortedSet<String> types =
        new TreeSet<>(ApiRequest.orEmpty(definition.requiresCompatibilities()));
    types.add("EC2");
    if (!definition.isAwsvpc()) {
      types.add("EXTERNAL");
    } else if (definition.cpu() != null && definition.memory() != null) {
      types.add("FARGATE");
    }
    return types;
  }
}
