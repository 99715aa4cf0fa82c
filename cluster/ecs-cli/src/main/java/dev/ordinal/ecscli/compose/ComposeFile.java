package dev.ordinal.ecscli.compose;

import dev.ordinal.manager.model.ContainerDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.JsonNode;

/**
 * A Compose file, version 2 or 3, as a task definition: each service is a container of it.
 *
 * @param unused ignored keys
 */
public record ComposeFile(Definition definition, List<String> unused) {
  public ComposeFile {
    unused = List.copyOf(unused);
  }

  /**
   * Parses a Compose file.
   *
   * @param family the name of the definition
   * @throws IllegalArgumentException if {@code text} is not valid, with the reason and place
   */
  public static ComposeFile read(String family, String text, ComposeContext around) {
    JsonNode file = new Variables(around.variables()).in(YamlTree.read(text));
    List<String> unused = new ArrayList<>();
    for (String key : file.propertyNames()) {
      if (!List.of("version", "name", "services", "volumes").contains(key)
          && !key.startsWith("x-")) {
        unused.add(key);
      }
    }
    JsonNode services = file.path("services");
    if (services.isEmpty() || !services.isObject()) {
      throw new IllegalArgumentException(
          "a Compose file of version 2 or 3 has its containers under 'services', this has none");
    }
    Volumes volumes = new Volumes(family, file.path("volumes"), around);
    List<ContainerDefinition> containers = new ArrayList<>();
    for (Map.Entry<String, JsonNode> service : services.properties()) {
      containers.add(
          new ContainerReader(service.getKey(), around, volumes, unused).read(service.getValue()));
    }
    return new ComposeFile(new Definition(family, containers, volumes.all()), unused);
  }
}
