package dev.ordinal.ecscli;

import dev.ordinal.common.Printable;
import dev.ordinal.ecscli.compose.ComposeProject;
import dev.ordinal.ecscli.compose.ComposeTask;
import dev.ordinal.ecscli.compose.Definition;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Capabilities;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.TaskRole;
import dev.ordinal.manager.placement.NoEffect;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A Compose project in a cluster.
 *
 * @param name the name of its task definition and service
 * @param files are read only when needed, as tasks can be listed and stopped without them
 */
record Project(
    String name, Supplier<ComposeProject> files, ClusterApi api, PrintWriter out, PrintWriter err) {
  private static final JsonMapper MAPPER = Times.SECONDS.mapper();

  /**
   * The project's task definition in the cluster.
   *
   * @param definition {@code FAMILY:REVISION}
   * @param request the fields of {@code RunTask} and {@code CreateService} that the files decide
   * @param essential the names of its essential containers
   */
  record Registered(String definition, Map<String, Object> request, List<String> essential) {
    /** Whether the request says how to place or connect tasks. */
    boolean hasRunParameters() {
      return request.values().stream()
          .anyMatch(value -> !value.equals(definition) && !value.equals(List.of()));
    }
  }

  /** Reads the files, and prints what has no effect or another one than in Docker Compose. */
  static ComposeTask read(ComposeProject files, PrintWriter err) {
    ComposeTask task = files.read();
    if (!task.ignored().isEmpty()) {
      err.println(Printable.line("ignored: " + String.join(", ", task.ignored())));
    }
    task.notes().forEach(note -> err.println(Printable.line("note: " + note)));
    return task;
  }

  /** Registers a task definition, unless the newest one says the same as the files. */
  Registered register() throws InterruptedException {
    ComposeTask task = read(files.get(), err);
    Optional<JsonNode> newest = newest(name);

    JsonNode used =
        newest.isPresent()
                && MAPPER.treeToValue(newest.get(), Definition.class).equals(task.definition())
            ? withRole(newest.get(), task.definition())
            : register(task.definition());
    String definition = TaskTable.name(used, "taskDefinitionArn");
    out.printf("Using ECS task definition TaskDefinition=%s%n", definition);
    Map<String, Object> request = new TreeMap<>(task.runParameters());
    request.put("taskDefinition", definition);
    List<String> essential =
        task.definition().containerDefinitions().stream()
            .filter(ContainerDefinition::isEssential)
            .map(ContainerDefinition::name)
            .toList();
    return new Registered(definition, request, essential);
  }

  /** Replaces a revision whose role has no effect, if the managers now give it one. */
  private JsonNode withRole(JsonNode revision, Definition definition) throws InterruptedException {
    if (!TaskRole.isValid(definition.taskRoleArn()) || hasRole(revision)) {
      return revision;
    }
    JsonNode next = register(definition);
    if (hasRole(next)) {
      return next;
    }
    // It would restart the project's tasks for nothing.
    String arn = next.path("taskDefinitionArn").asString();
    JsonNode _ = api.call("DeregisterTaskDefinition", Map.of("taskDefinition", arn));
    return revision;
  }

  private static boolean hasRole(JsonNode revision) {
    return revision
        .path("requiresAttributes")
        .valueStream()
        .anyMatch(each -> each.path("name").asString().equals(Capabilities.TASK_ROLE));
  }

  private JsonNode register(Definition definition) throws InterruptedException {
    JsonNode answer = api.call("RegisterTaskDefinition", MAPPER.valueToTree(definition));
    answer
        .path("ordinalWarnings")
        .forEach(each -> err.println(Printable.line("warning: " + each.asString())));
    return answer.path("taskDefinition");
  }

  /** Warns that {@code count} tasks are as many copies of every service, a database too. */
  void warnOfCopies(int count, String definition) throws InterruptedException {
    if (count < 2) {
      return;
    }
    JsonNode described;
    try {
      described = api.call("DescribeTaskDefinition", Map.of("taskDefinition", definition));
    } catch (EcsException unreadable) {
      return; // Scaling needs no right on the family.
    }
    List<String> names =
        described
            .at("/taskDefinition/containerDefinitions")
            .valueStream()
            .map(each -> each.path("name").asString())
            .toList();
    if (names.size() > 1) {
      err.println(
          Printable.line(
              ("warning: each of the %d tasks has its own %s, and they share no data. Run a"
                      + " database as a service of its own; see docs/containers/network.md")
                  .formatted(count, String.join(", ", names))));
    }
  }

  private Optional<JsonNode> newest(String family) throws InterruptedException {
    Map<String, Object> asked = Map.of("familyPrefix", family, "sort", "DESC", "maxResults", 1);
    JsonNode arns = api.call("ListTaskDefinitions", asked).path("taskDefinitionArns");
    if (arns.isEmpty()) {
      return Optional.empty();
    }
    Map<String, String> named = Map.of("taskDefinition", arns.path(0).asString());
    return Optional.of(api.call("DescribeTaskDefinition", named).path("taskDefinition"));
  }

  /**
   * Refuses to guess which project is meant. One that gets a name in its files would leave its
   * tasks and volumes behind under the name of its folder.
   */
  void checkNotRenamed(String former) throws InterruptedException {
    if (newest(name).isEmpty() && newest(former).isPresent()) {
      throw new IllegalArgumentException(
          ("the files name this project %1$s, but only a project %2$s exists, named after the"
                  + " folder; give --project-name %2$s to keep its tasks and volumes, or"
                  + " --project-name %1$s to create a new project")
              .formatted(name, former));
    }
  }

  /** Prints the fields of the definition that the instances of {@code tasks} cannot apply. */
  void tellNoEffect(List<JsonNode> tasks) {
    tasks.stream()
        .flatMap(task -> task.path("attributes").valueStream())
        .filter(attribute -> attribute.path("name").asString().equals(NoEffect.ATTRIBUTE))
        .map(attribute -> attribute.path("value").asString())
        .distinct()
        .forEach(fields -> err.println(Printable.line("ignored by the instance: " + fields)));
  }
}
