package dev.ordinal.manager.agents;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Confinement;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ObjectNode;

/** Applies a team's {@link Confinement} to the message for a task. So it holds with every agent. */
final class ConfinedPayloads {
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();
  private static final int MIB_BITS = 20;

  private ConfinedPayloads() {}

  /**
   * {@code payload} has the size of the confined definition.
   *
   * @param onMachine returns the name that a shared volume has for the team
   */
  static PayloadMessage.OfTask of(PayloadMessage.OfTask payload, UnaryOperator<String> onMachine) {
    ObjectNode task = MAPPER.valueToTree(payload);
    Set<String> shared =
        payload.volumes().stream()
            .filter(each ->
                each.dockerVolumeConfiguration() != null
                    && each.dockerVolumeConfiguration().isShared())
            .map(PayloadMessage.OfVolume::name)
            .collect(Collectors.toSet());
    UnaryOperator<String> volume = name -> shared.contains(name) ? onMachine.apply(name) : name;
    rename(task.path("volumes"), "name", volume);
    for (JsonNode container : task.required("containers")) {
      rename(container.path("mountPoints"), "sourceVolume", volume);
      limit((ObjectNode) container, Objects.requireNonNull(payload.memory()));
    }
    return MAPPER.treeToValue(task, PayloadMessage.OfTask.class);
  }

  private static void rename(JsonNode items, String field, UnaryOperator<String> name) {
    items.forEach(
        item -> ((ObjectNode) item).put(field, name.apply(item.required(field).asString())));
  }

  private static void limit(ObjectNode container, int ofTask) {
    int asked = container.path("memory").asInt(0);
    int memory = asked == 0 ? ofTask : Math.min(asked, ofTask);
    ObjectNode docker = container.put("memory", memory).withObjectProperty("dockerConfig");
    ObjectNode host = MAPPER.readValue(docker.required("hostConfig").asString(), ObjectNode.class);
    host.put("PidsLimit", Confinement.PROCESSES_MAX);
    if (!host.has("MemorySwap")) {
      host.put("MemorySwap", (long) memory << MIB_BITS); // Docker would add as much swap again.
    }
    docker.put("hostConfig", host.toString()).put("version", Payloads.DOCKER_API_WITH_ALL);
  }
}
