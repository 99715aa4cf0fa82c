package dev.ordinal.agent.testing;

import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.List;
import java.util.Map;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Makes the payloads of tasks from the few fields that a test cares about. */
public final class SamplePayloads {
  private static final JsonMapper MAPPER =
      JsonMapper.builder().enable(JsonReadFeature.ALLOW_SINGLE_QUOTES).build();

  private SamplePayloads() {}

  public static ObjectNode json(String text) {
    return MAPPER.readValue(text, ObjectNode.class);
  }

  /**
   * Makes a container.
   *
   * @param fields as in a payload, but {@code config} and {@code hostConfig} are plain objects
   */
  public static ObjectNode container(String fields, String... command) {
    ObjectNode container =
        json(
            """
            {'name': 'main', 'image': 'any', 'cpu': 0, 'memory': 0, 'essential': true,
             'environment': {}, 'links': [], 'portMappings': [], 'mountPoints': [],
             'volumesFrom': [], 'overrides': '{}', 'config': {}, 'hostConfig': {}}
            """);
    container.setAll(json(fields));
    container.set("command", MAPPER.valueToTree(command));
    Map<String, String> docker =
        Map.of(
            "version", "1.17",
            "config", container.remove("config").toString(),
            "hostConfig", container.remove("hostConfig").toString());
    return container.set("dockerConfig", MAPPER.valueToTree(docker));
  }

  public static PayloadMessage.OfTask task(String id, String fields, JsonNode... containers) {
    ObjectNode task =
        json(
            """
            {'family': 'site', 'version': '1', 'desiredStatus': 'RUNNING', 'overrides': '{}',
             'volumes': []}
            """);
    task.put("arn", "arn:aws:ecs:us-east-1:012345678910:task/default/" + id);
    task.setAll(json(fields));
    task.putArray("containers").addAll(List.of(containers));
    return MAPPER.treeToValue(task, PayloadMessage.OfTask.class);
  }
}
