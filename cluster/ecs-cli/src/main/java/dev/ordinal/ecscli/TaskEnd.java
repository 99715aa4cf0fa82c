package dev.ordinal.ecscli;

import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Explains why a task has stopped. */
record TaskEnd(JsonNode task) {
  /** Whether it ended by itself, and all its containers ran and exited with 0. */
  boolean isSuccess() {
    return hasEndedByItself() && containers().allMatch(TaskEnd::isSuccess);
  }

  private static boolean isSuccess(JsonNode container) {
    return container.path("exitCode").asInt(-1) == 0;
  }

  private boolean hasEndedByItself() {
    return task.path("stopCode").asString("").equals("EssentialContainerExited");
  }

  private Stream<JsonNode> containers() {
    return task.path("containers").valueStream();
  }

  /** One line with the reason, the containers' exit codes, and the command that shows more. */
  String explanation() {
    String id = TaskTable.name(task, "taskArn");
    boolean mayBeMeantToEnd =
        hasEndedByItself() && !isSuccess() && containers().anyMatch(TaskEnd::isSuccess);
    String hint =
        mayBeMeantToEnd
            ? "; a service that is meant to end needs 'essential: false' in ecs-params.yml"
            : "";
    return "task %s stopped: %s (%s); './ordinal ecs-cli logs --task-id %1$s' shows its output"
            .formatted(
                id,
                task.path("stoppedReason").asString("no reason is known"),
                containers().map(TaskEnd::end).collect(Collectors.joining("; ")))
        + hint;
  }

  private static String end(JsonNode container) {
    String name = container.path("name").asString();
    String end =
        container.has("exitCode")
            ? "%s exited with %d".formatted(name, container.path("exitCode").asInt())
            : name + " did not start";
    return container.has("reason") ? end + ": " + container.path("reason").asString() : end;
  }
}
