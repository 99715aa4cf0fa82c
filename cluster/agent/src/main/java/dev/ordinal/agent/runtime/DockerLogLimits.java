package dev.ordinal.agent.runtime;

import java.util.List;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Bounds Docker's own log of a container, from which the agent copies the output. */
final class DockerLogLimits {
  private static final String JSON_FILE = "json-file";

  /** Unlike json-file, it keeps bytes that are not UTF-8. */
  private static final String LOCAL = "local";

  private static final List<String> AMAZON_DRIVERS = List.of("awslogs", "awsfirelens");

  private DockerLogLimits() {}

  /**
   * Changes the request that creates a container. Drivers other than json-file bound their files by
   * themselves, so they stay as the definition or the engine's configuration has chosen them.
   *
   * @param engine the engine's description of itself
   */
  static ObjectNode apply(ObjectNode request, JsonNode engine) {
    ObjectNode host = request.withObjectProperty("HostConfig");
    String asked = host.at("/LogConfig/Type").asString("");
    boolean isDefault =
        asked.isEmpty() && engine.path("LoggingDriver").asString("").equals(JSON_FILE);
    if (isDefault || AMAZON_DRIVERS.contains(asked)) {
      boolean hasLocal =
          engine.at("/Plugins/Log").valueStream().anyMatch(each -> each.asString("").equals(LOCAL));
      ObjectNode config = host.putObject("LogConfig").put("Type", hasLocal ? LOCAL : JSON_FILE);
      bound(config.putObject("Config").put("compress", "false"));
    } else if (asked.equals(JSON_FILE) && !host.at("/LogConfig/Config").has("max-size")) {
      bound(host.withObjectProperty("LogConfig").withObjectProperty("Config"));
    }
    return request;
  }

  private static void bound(ObjectNode options) {
    options.put("max-size", "20m");
    if (!options.has("max-file")) {
      options.put("max-file", "3");
    }
  }
}
