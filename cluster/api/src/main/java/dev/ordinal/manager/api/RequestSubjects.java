package dev.ordinal.manager.api;

import dev.ordinal.manager.catalog.Attribution;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads what a request names, for the record of who did what. It takes no field that can hold a
 * secret.
 */
public final class RequestSubjects {
  private static final int NAMES_MAX = 10;

  /** The fields that name a resource, each with the kind of that resource. */
  private static final Map<String, String> NAMES =
      Map.ofEntries(
          Map.entry("service", "service/"),
          Map.entry("serviceName", "service/"),
          Map.entry("ResourceId", "service/"),
          Map.entry("task", "task/"),
          Map.entry("tasks", "task/"),
          Map.entry("containerInstance", "container-instance/"),
          Map.entry("containerInstances", "container-instance/"),
          Map.entry("family", "task-definition/"),
          Map.entry("taskDefinition", "task-definition/"),
          Map.entry("jobDefinition", "task-definition/"),
          Map.entry("jobDefinitionName", "task-definition/"),
          Map.entry("jobId", "job/"),
          Map.entry("jobName", "job/"),
          Map.entry("resourceArn", ""),
          Map.entry("target", ""),
          Map.entry("name", ""),
          Map.entry("Name", ""),
          Map.entry("Id", ""));

  private static final List<String> DETAILS =
      List.of("desiredCount", "taskDefinition", "status", "force", "MinCapacity", "MaxCapacity");

  private RequestSubjects() {}

  /** Reads a body. One that is no JSON names nothing. */
  public static Attribution.Subject of(String body) {
    try {
      return of(JsonMapper.shared().readTree(body));
    } catch (JacksonException malformed) {
      return new Attribution.Subject(List.of(), "");
    }
  }

  public static Attribution.Subject of(JsonNode body) {
    return new Attribution.Subject(
        body.propertyNames().stream()
            .filter(NAMES::containsKey)
            .flatMap(field -> values(body.path(field)).map(name -> NAMES.get(field) + name))
            .limit(NAMES_MAX)
            .toList(),
        DETAILS.stream()
            .flatMap(field -> values(body.path(field)).map(value -> field + "=" + value))
            .collect(Collectors.joining(" ")));
  }

  /** An ARN gives its last part. */
  private static Stream<String> values(JsonNode field) {
    return (field.isArray() ? field.valueStream() : Stream.of(field))
        .map(value -> value.asString(""))
        .filter(text -> !text.isEmpty())
        .map(text -> text.substring(text.lastIndexOf('/') + 1));
  }
}
