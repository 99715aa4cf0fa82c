package dev.ordinal.manager.agents;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Sandbox;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Applies a {@link Sandbox} to the message for a task that has passed its rules. */
final class SandboxedPayloads {
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();
  private static final String NOBODY = "65534";
  private static final int MIB_BITS = 20;

  private SandboxedPayloads() {}

  /** Returns a definition whose tasks get no address, resolver or port. */
  static TaskDefinition withoutNetwork(TaskDefinition definition) {
    return MAPPER.treeToValue(
        MAPPER.<ObjectNode>valueToTree(definition).put("networkMode", "none"),
        TaskDefinition.class);
  }

  /** {@code payload} is made from a definition {@link #withoutNetwork}. */
  static PayloadMessage.OfTask of(PayloadMessage.OfTask payload, Sandbox sandbox) {
    ObjectNode task = MAPPER.valueToTree(payload);
    task.withObjectProperty("ordinalLaunch").set("sandbox", MAPPER.valueToTree(sandbox));
    task.required("containers").forEach(container -> confine((ObjectNode) container, sandbox));
    return MAPPER.treeToValue(task, PayloadMessage.OfTask.class);
  }

  private static void confine(ObjectNode container, Sandbox sandbox) {
    ObjectNode docker = container.withObjectProperty("dockerConfig");
    ObjectNode config = MAPPER.readValue(docker.required("config").asString(), ObjectNode.class);
    ObjectNode host = MAPPER.readValue(docker.required("hostConfig").asString(), ObjectNode.class);
    dropPrivileges(config, host);
    boundDisk(container, host, sandbox);
    boundMemory(container, host);
    host.put("PidsLimit", sandbox.processes());
    Optional.ofNullable(sandbox.runtime()).ifPresent(name -> host.put("Runtime", name));
    docker
        .put("config", config.toString())
        .put("hostConfig", host.toString())
        .put("version", Payloads.DOCKER_API_WITH_ALL);
  }

  private static void dropPrivileges(ObjectNode config, ObjectNode host) {
    String asked = config.path("User").asString("");
    String user = asked.isEmpty() ? NOBODY : asked;
    // Without a group, the image would choose the groups.
    config.put("User", user.contains(":") ? user : user + ":" + user);
    host.putArray("CapDrop").add("ALL");
    host.withArrayProperty("SecurityOpt").add("no-new-privileges");
  }

  private static void boundDisk(ObjectNode container, ObjectNode host, Sandbox sandbox) {
    host.put("ReadonlyRootfs", true);
    if (container
        .path("mountPoints")
        .valueStream()
        .noneMatch(each -> each.path("containerPath").asString("").matches("/tmp/?"))) {
      host.withObjectProperty("Tmpfs")
          .putIfAbsent("/tmp", host.stringNode(sandbox.folderOptions()));
    }
    container.withObjectProperty("environment").putIfAbsent("HOME", host.stringNode("/tmp"));
    if (host.path("ShmSize").asLong(0) <= 0) {
      host.put("ShmSize", (long) sandbox.diskMib() << MIB_BITS);
    }
    ArrayNode limits = host.withArrayProperty("Ulimits");
    if (limits.valueStream().noneMatch(each -> each.path("Name").asString("").equals("core"))) {
      limits.addObject().put("Name", "core").put("Soft", 0).put("Hard", 0);
    }
  }

  /** The writable folders are in memory, so this limit also bounds their sum. */
  private static void boundMemory(ObjectNode container, ObjectNode host) {
    if (container.path("memory").asInt(0) == 0) {
      container.put("memory", (int) (host.path("MemoryReservation").asLong(0) >> MIB_BITS));
    }
    host.put("MemorySwap", container.path("memory").asLong(0) << MIB_BITS);
  }
}
