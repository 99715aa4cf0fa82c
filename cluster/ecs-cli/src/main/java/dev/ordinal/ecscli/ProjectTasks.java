package dev.ordinal.ecscli;

import com.google.common.collect.Lists;
import dev.ordinal.manager.model.EcsException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The tasks of a project that do not belong to a service. */
record ProjectTasks(Project project) {
  /** The number of tasks that one request can start, and that are replaced at a time. */
  private static final int CHUNK = 10;

  private static final long PAUSE_MILLIS = 200;

  private String group() {
    return "task:" + project.name();
  }

  private Stream<JsonNode> mine(List<JsonNode> tasks) {
    return tasks.stream().filter(task -> task.path("group").asString().equals(group()));
  }

  private List<JsonNode> running() throws InterruptedException {
    return mine(project.api().tasks("RUNNING", Map.of("family", project.name()))).toList();
  }

  List<String> table() throws InterruptedException {
    TaskTable all = TaskTable.of(project.api(), Map.of("family", project.name()));
    return new TaskTable(mine(all.tasks()).toList()).lines();
  }

  /** Starts a task if there is none; otherwise replaces those of older definitions. */
  void up() throws IOException, InterruptedException {
    String definition = project.definition();
    List<JsonNode> running = running();
    if (running.isEmpty()) {
      run(definition, 1);
    }
    List<String> outdated =
        running.stream()
            .filter(task -> !TaskTable.name(task, "taskDefinitionArn").equals(definition))
            .map(ProjectTasks::arn)
            .toList();
    for (List<String> some : Lists.partition(outdated, CHUNK)) {
      stop(some);
      run(definition, some.size());
    }
  }

  void scale(int count) throws IOException, InterruptedException {
    if (count < 0) {
      throw new IllegalArgumentException("a project has 0 or more tasks, not " + count);
    }
    List<String> running = running().stream().map(ProjectTasks::arn).toList();
    if (count < running.size()) {
      stop(running.subList(count, running.size()));
    } else if (count > running.size()) {
      run(project.definition(), count - running.size());
    }
  }

  private static String arn(JsonNode task) {
    return task.path("taskArn").asString();
  }

  private void run(String definition, int count) throws InterruptedException {
    List<String> started = new ArrayList<>();
    List<String> reasons = new ArrayList<>();
    for (int left = count; left > 0 && reasons.isEmpty(); left -= CHUNK) {
      Map<String, ?> asked =
          Map.of("taskDefinition", definition, "count", Math.min(left, CHUNK), "group", group());
      JsonNode answer = project.api().inCluster("RunTask", asked);
      answer.path("tasks").forEach(task -> started.add(arn(task)));
      answer.path("failures").forEach(failure -> reasons.add(failure.path("reason").asString()));
    }
    await(started, "RUNNING");
    if (!reasons.isEmpty()) {
      throw EcsException.client(
          "no room for %d of %d tasks: %s; './ordinal cluster explain %s' says more",
          count - started.size(),
          count,
          reasons.stream().distinct().collect(Collectors.joining(", ")),
          definition);
    }
  }

  private void stop(List<String> tasks) throws InterruptedException {
    for (String task : tasks) {
      var _ = project.api().inCluster("StopTask", Map.of("task", task));
    }
    await(tasks, "STOPPED");
  }

  /** Waits until all of {@code tasks} have reached {@code status} or have stopped. */
  private void await(List<String> tasks, String status) throws InterruptedException {
    List<String> waiting = new ArrayList<>(tasks);
    while (!waiting.isEmpty()) {
      for (JsonNode task : project.api().describeTasks(waiting)) {
        String last = task.path("lastStatus").asString();
        if (last.equals(status) || last.equals("STOPPED")) {
          waiting.remove(arn(task));
          tell(task, last);
        }
      }
      if (!waiting.isEmpty()) {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      }
    }
  }

  private void tell(JsonNode task, String status) {
    for (JsonNode container : task.path("containers")) {
      project
          .out()
          .printf(
              "%s container... container=%s/%s lastStatus=%s taskDefinition=%s%n",
              status.equals("STOPPED") ? "Stopped" : "Started",
              TaskTable.name(task, "taskArn"),
              container.path("name").asString(),
              status,
              TaskTable.name(task, "taskDefinitionArn"));
    }
  }
}
