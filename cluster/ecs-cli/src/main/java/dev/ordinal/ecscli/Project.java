package dev.ordinal.ecscli;

import dev.ordinal.client.Printable;
import dev.ordinal.ecscli.compose.ComposeFile;
import dev.ordinal.ecscli.compose.Definition;
import dev.ordinal.manager.json.Times;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.Map;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * A Compose project in a cluster.
 *
 * @param name the name of its task definition and service
 * @param file is read only when needed, as tasks can be listed and stopped without it
 */
record Project(String name, Source file, ClusterApi api, PrintWriter out, PrintWriter err) {
  private static final JsonMapper MAPPER = Times.SECONDS.mapper();

  /** Reads the Compose file as a task definition of this name. */
  interface Source {
    ComposeFile read(String family) throws IOException;
  }

  /**
   * Returns the file's task definition as {@code FAMILY:REVISION}. Registers a new one only if the
   * file has changed.
   */
  String definition() throws IOException, InterruptedException {
    ComposeFile read = file.read(name);
    if (!read.unused().isEmpty()) {
      err.println(Printable.line("ignored: " + String.join(", ", read.unused())));
    }
    Map<String, Object> newest = Map.of("familyPrefix", name, "sort", "DESC", "maxResults", 1);
    JsonNode last = api.call("ListTaskDefinitions", newest).path("taskDefinitionArns");
    if (!last.isEmpty()) {
      JsonNode present =
          api.call("DescribeTaskDefinition", Map.of("taskDefinition", last.path(0).asString()))
              .path("taskDefinition");
      if (MAPPER.treeToValue(present, Definition.class).equals(read.definition())) {
        return TaskTable.name(present, "taskDefinitionArn");
      }
    }
    JsonNode registered =
        api.call("RegisterTaskDefinition", MAPPER.valueToTree(read.definition()))
            .path("taskDefinition");
    String definition = TaskTable.name(registered, "taskDefinitionArn");
    out.printf("Using ECS task definition TaskDefinition=%s%n", definition);
    return definition;
  }
}
