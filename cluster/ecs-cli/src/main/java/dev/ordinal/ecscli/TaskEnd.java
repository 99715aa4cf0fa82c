package dev.ordinal.ecscli;

import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Tells whether a task or one of its containers has failed, and why. */
record TaskEnd(JsonNode task) {
  /**
   * Whether a task that should have started has failed. A task may end if it has one essential
   * container, which exits with 0. With several, the first to end has stopped the others, and they
   * often exit with 0 then.
   */
  boolean isFailure(List<String> essential) {
    if (!isStopped(task)) {
      return containers().anyMatch(each -> isStopped(each) && !isSuccess(each));
    }
    return !(hasEndedByItself() && essential.size() == 1 && haveSucceeded(essential));
  }

  boolean haveStopped(Collection<String> names) {
    return isStopped(task) || named(names).allMatch(TaskEnd::isStopped);
  }

  boolean haveSucceeded(Collection<String> names) {
    return named(names).allMatch(TaskEnd::isSuccess);
  }

  private Stream<JsonNode> containers() {
    return task.path("containers").valueStream();
  }

  private Stream<JsonNode> named(Collection<String> names) {
    return containers().filter(each -> names.contains(each.path("name").asString()));
  }

  private static boolean isStopped(JsonNode taskOrContainer) {
    return taskOrContainer.path("lastStatus").asString().equals("STOPPED");
  }

  private static boolean isSuccess(JsonNode container) {
    return container.path("exitCode").asInt(-1) == 0;
  }

  private boolean hasEndedByItself() {
    return task.path("stopCode").asString("").equals("EssentialContainerExited");
  }

  /** One line with the reason, the containers' exit codes, and the command that shows more. */
  String explanation() {
    String state =
        isStopped(task)
            ? "stopped: " + task.path("stoppedReason").asString("no reason is known")
            : "has a container that failed";
    boolean mayBeMeantToEnd =
        hasEndedByItself() && containers().count() > 1 && containers().anyMatch(TaskEnd::isSuccess);
    String hint =
        mayBeMeantToEnd
            ? "; a service that is meant to end needs 'essential: false' in ecs-params.yml"
            : "";
    String ends =
        containers().filter(TaskEnd::isStopped).map(TaskEnd::end).collect(Collectors.joining("; "));
    return "task %s %s (%s); './ordinal ecs-cli logs --task-id %1$s' shows its output"
            .formatted(TaskTable.name(task, "taskArn"), state, ends)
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
