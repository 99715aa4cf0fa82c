package dev.ordinal.ecscli;

import dev.ordinal.common.Printable;
import dev.ordinal.manager.program.JsonOption;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;

/** A table of containers, with the columns of the original. */
record TaskTable(List<JsonNode> tasks) {
  private static final int COLUMN_MIN = 20;
  private static final int GAP = 3;

  /** Lists running tasks first, then stopping and stopped ones. */
  static TaskTable of(ClusterApi api, Map<String, String> filter) throws InterruptedException {
    List<JsonNode> tasks = new ArrayList<>(api.tasks("RUNNING", filter));
    tasks.addAll(api.tasks("STOPPED", filter));
    return new TaskTable(tasks);
  }

  /** A container as {@code --json} prints it. */
  private record Line(
      String task,
      String container,
      String state,
      @Nullable JsonNode exitCode,
      String reason,
      List<String> ports,
      String taskDefinition) {}

  void print(JsonOption json, PrintWriter out) {
    if (json.isOn()) {
      tasks.forEach(
          task -> task.path("containers").forEach(each -> json.print(object(task, each))));
    } else {
      lines().forEach(out::println);
    }
  }

  private static Line object(JsonNode task, JsonNode container) {
    return new Line(
        name(task, "taskArn"),
        container.path("name").asString(),
        container.path("lastStatus").asString(),
        container.get("exitCode"),
        reason(task, container),
        ports(container),
        name(task, "taskDefinitionArn"));
  }

  List<String> lines() {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("Name", "State", "Ports", "TaskDefinition"));
    for (JsonNode task : tasks) {
      task.path("containers").forEach(container -> rows.add(row(task, container)));
    }
    List<Integer> widths = Stream.of(0, 1, 2).map(column -> width(rows, column)).toList();
    return rows.stream().map(row -> line(row, widths)).toList();
  }

  private static int width(List<List<String>> rows, int column) {
    int longest = rows.stream().mapToInt(row -> row.get(column).length()).max().orElse(0);
    return Math.max(COLUMN_MIN, longest + GAP);
  }

  private static String line(List<String> row, List<Integer> widths) {
    StringBuilder line = new StringBuilder();
    for (int i = 0; i < widths.size(); i++) {
      line.append(row.get(i)).repeat(' ', widths.get(i) - row.get(i).length());
    }
    return line.append(row.getLast()).toString();
  }

  private static List<String> row(JsonNode task, JsonNode container) {
    return Stream.of(
            "%s/%s".formatted(name(task, "taskArn"), container.path("name").asString()),
            state(task, container),
            String.join(", ", ports(container)),
            name(task, "taskDefinitionArn"))
        .map(Printable::of)
        .toList();
  }

  /** The part of an ARN after the last slash. */
  static String name(JsonNode of, String field) {
    String arn = of.path(field).asString();
    return arn.substring(arn.lastIndexOf('/') + 1);
  }

  private static String state(JsonNode task, JsonNode container) {
    String state = container.path("lastStatus").asString();
    if (!state.equals("STOPPED")) {
      return state;
    }
    JsonNode exit = container.path("exitCode");
    String reason = reason(task, container);
    return state
        + (exit.isMissingNode() ? "" : " ExitCode: " + exit.asInt())
        + (reason.isEmpty() ? "" : " Reason: " + reason);
  }

  private static String reason(JsonNode task, JsonNode container) {
    return container.path("reason").asString(task.path("stoppedReason").asString(""));
  }

  private static List<String> ports(JsonNode container) {
    return container.path("networkBindings").valueStream().map(TaskTable::port).toList();
  }

  private static String port(JsonNode binding) {
    return "%s:%d->%d/%s"
        .formatted(
            binding.path("bindIP").asString("0.0.0.0"),
            binding.path("hostPort").asInt(),
            binding.path("containerPort").asInt(),
            binding.path("protocol").asString("tcp"));
  }
}
