package dev.ordinal.ecscli;

import com.google.common.collect.Lists;
import dev.ordinal.common.Printable;
import dev.ordinal.manager.model.EcsException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** The tasks of a project that do not belong to a service. */
record ProjectTasks(Project project) {
  /** The number of tasks that one request can start, and that are replaced at a time. */
  private static final int CHUNK = 10;

  private static final long PAUSE_MILLIS = 200;

  /** A program that cannot start usually exits within this time after its container started. */
  private static final Duration FIRST_MOMENTS = Duration.ofSeconds(1);

  /** The time for tasks to start or stop. It includes pulling their images. */
  private static final Duration PATIENCE = Duration.ofMinutes(30);

  /** Marks the tasks of {@code run}, which {@code up} and {@code scale} leave alone. */
  private static final String ONE_OFF = "ecs-cli-compose-run";

  private String group() {
    return "task:" + project.name();
  }

  private Stream<JsonNode> mine(List<JsonNode> tasks) {
    return tasks.stream().filter(task -> task.path("group").asString().equals(group()));
  }

  private List<JsonNode> running() throws InterruptedException {
    return mine(project.api().tasks("RUNNING", Map.of("family", project.name()))).toList();
  }

  private List<JsonNode> replicas() throws InterruptedException {
    return running().stream()
        .filter(task -> !task.path("startedBy").asString("").equals(ONE_OFF))
        .toList();
  }

  TaskTable table() throws InterruptedException {
    TaskTable all = TaskTable.of(project.api(), Map.of("family", project.name()));
    return new TaskTable(mine(all.tasks()).toList());
  }

  /** Starts a task if there is none; otherwise replaces those of older definitions. */
  void up() throws InterruptedException {
    Project.Registered registered = project.register();
    List<JsonNode> running = replicas();
    if (running.isEmpty()) {
      run(registered, 1);
      return;
    }
    project
        .out()
        .printf(
            "Found existing ECS tasks for project CountOfTasks=%d ProjectName=%s%n",
            running.size(), project.name());
    Predicate<JsonNode> isCurrent =
        task -> TaskTable.name(task, "taskDefinitionArn").equals(registered.definition());
    List<JsonNode> outdated = running.stream().filter(isCurrent.negate()).toList();
    if (!outdated.isEmpty()) {
      project
          .out()
          .printf("Updating to new task definition taskDefinition=%s%n", registered.definition());
    }
    for (List<JsonNode> some : Lists.partition(outdated, CHUNK)) {
      stop(some);
      run(registered, some.size());
    }
    if (outdated.isEmpty() && registered.hasRunParameters()) {
      project.err().println("note: run_params apply only to new tasks; these keep running");
    }
    awaitStart(
        running.stream()
            .filter(isCurrent.and(task -> has(task, "PENDING") || has(task, "PROVISIONING")))
            .toList(),
        registered);
  }

  void scale(int count) throws InterruptedException {
    List<JsonNode> running = replicas();
    if (count < running.size()) {
      stop(running.subList(count, running.size()));
    } else if (count > running.size()) {
      Project.Registered registered = project.register();
      project.warnOfCopies(count, registered.definition());
      run(registered, count - running.size());
    } else {
      project.out().printf("Tasks are already running countOfRunningTasks=%d%n", count);
    }
  }

  void stop() throws InterruptedException {
    List<JsonNode> running = running();
    if (running.isEmpty()) {
      project.out().printf("No tasks are running ProjectName=%s%n", Printable.of(project.name()));
    }
    stop(running);
  }

  /**
   * Starts one more task, and waits until {@code commands} have ended.
   *
   * @param commands replace those of the containers with these names
   */
  void runOnce(Map<String, List<String>> commands) throws InterruptedException {
    Project.Registered registered = project.register();
    Map<String, Object> request = new TreeMap<>(registered.request());
    request.put("startedBy", ONE_OFF);
    List<Map<String, Object>> overrides = new ArrayList<>();
    commands.forEach((name, command) -> overrides.add(Map.of("name", name, "command", command)));
    request.put("overrides", Map.of("containerOverrides", overrides));
    List<JsonNode> started = launch(request, 1);
    if (commands.isEmpty()) {
      awaitStart(started, registered);
      return;
    }
    Set<String> names = commands.keySet();
    for (JsonNode task : await(started, "done", each -> new TaskEnd(each).haveStopped(names))) {
      tell(task);
      if (!new TaskEnd(task).haveSucceeded(names)) {
        throw EcsException.client("%s", new TaskEnd(task).explanation());
      }
    }
  }

  private static String arn(JsonNode task) {
    return task.path("taskArn").asString();
  }

  private static boolean has(JsonNode task, String status) {
    return task.path("lastStatus").asString().equals(status);
  }

  private void run(Project.Registered registered, int count) throws InterruptedException {
    awaitStart(launch(registered.request(), count), registered);
  }

  private List<JsonNode> launch(Map<String, Object> request, int count)
      throws InterruptedException {
    List<JsonNode> started = new ArrayList<>();
    List<String> reasons = new ArrayList<>();
    for (int left = count; left > 0 && reasons.isEmpty(); left -= CHUNK) {
      Map<String, Object> asked = new TreeMap<>(request);
      asked.putAll(Map.of("count", Math.min(left, CHUNK), "group", group()));
      JsonNode answer = project.api().inCluster("RunTask", asked);
      answer.path("tasks").forEach(started::add);
      answer.path("failures").forEach(failure -> reasons.add(failure.path("reason").asString()));
    }
    List<String> distinct = reasons.stream().distinct().toList();
    distinct.forEach(reason ->
        project.out().println(Printable.line("Couldn't run containers reason=" + reason)));
    project.tellNoEffect(started);
    started.forEach(task -> announce(task, "Starting"));
    if (!reasons.isEmpty()) {
      throw EcsException.client(
          "no capacity for %d of %d tasks: %s; './ordinal cluster explain %s' says more",
          count - started.size(),
          count,
          String.join(", ", distinct),
          String.valueOf(request.get("taskDefinition")));
    }
    return started;
  }

  /** Waits until {@code tasks} run, and fails if one has failed by then. */
  private void awaitStart(List<JsonNode> tasks, Project.Registered registered)
      throws InterruptedException {
    Predicate<JsonNode> isSettled =
        task ->
            has(task, "STOPPED")
                || (has(task, "RUNNING")
                    && task.path("desiredStatus").asString().equals("RUNNING"));
    List<JsonNode> seen = await(tasks, "running", isSettled);
    if (seen.stream().anyMatch(task -> has(task, "RUNNING"))) {
      Thread.sleep(FIRST_MOMENTS);
      seen = await(seen, "running", isSettled);
    }
    seen.forEach(this::tell);
    for (JsonNode task : seen) {
      TaskEnd end = new TaskEnd(task);
      if (end.isFailure(registered.essential())) {
        throw EcsException.client("%s", end.explanation());
      }
    }
  }

  private void stop(List<JsonNode> tasks) throws InterruptedException {
    for (JsonNode task : tasks) {
      var _ = project.api().inCluster("StopTask", Map.of("task", arn(task)));
      announce(task, "Stopping");
    }
    await(tasks, "stopped", task -> has(task, "STOPPED")).forEach(this::tell);
  }

  /**
   * Waits until each of {@code tasks} is there, and returns them as they are then.
   *
   * @param state what {@code isThere} means, for messages
   */
  private List<JsonNode> await(List<JsonNode> tasks, String state, Predicate<JsonNode> isThere)
      throws InterruptedException {
    long begin = System.nanoTime();
    while (true) {
      List<JsonNode> now =
          project.api().describeTasks(tasks.stream().map(ProjectTasks::arn).toList());
      Optional<JsonNode> late = now.stream().filter(isThere.negate()).findFirst();
      if (now.size() < tasks.size()) {
        throw EcsException.client(
            "the manager no longer knows %d of %d tasks; 'compose ps' shows the others",
            tasks.size() - now.size(), tasks.size());
      } else if (late.isEmpty()) {
        return now;
      } else if (System.nanoTime() - begin > PATIENCE.toNanos()) {
        throw EcsException.client(
            "task %s is not %s after %d minutes; './ordinal cluster why %1$s' says more",
            TaskTable.name(late.get(), "taskArn"), state, PATIENCE.toMinutes());
      }
      TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
    }
  }

  private void announce(JsonNode task, String action) {
    for (JsonNode container : task.path("containers")) {
      project.out().printf("%s container... container=%s%n", action, name(task, container));
    }
  }

  private void tell(JsonNode task) {
    for (JsonNode container : task.path("containers")) {
      String status = container.path("lastStatus").asString();
      project
          .out()
          .printf(
              "%s container... container=%s lastStatus=%s taskDefinition=%s desiredStatus=%s%n",
              status.equals("STOPPED") ? "Stopped" : "Started",
              name(task, container),
              status,
              TaskTable.name(task, "taskDefinitionArn"),
              task.path("desiredStatus").asString());
    }
  }

  private static String name(JsonNode task, JsonNode container) {
    return TaskTable.name(task, "taskArn") + "/" + container.path("name").asString();
  }
}
