package dev.ordinal.manager.agents;

import com.google.common.base.Strings;
import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.KeyValuePair;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.protocol.Frame;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Translates tasks into the messages of the agent protocol. */
final class Payloads {
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();
  private static final String DOCKER_API = "1.17";

  private Payloads() {}

  static String frame(String type, Object message) {
    return MAPPER.writeValueAsString(new Frame<>(type, message));
  }

  static PayloadMessage.OfTask of(Task task, TaskDefinition defined) {
    TaskDefinition definition = defined.with(task.overrides());
    return new PayloadMessage.OfTask(
        task.taskArn(),
        definition.family(),
        Integer.toString(definition.revision()),
        task.progress().desiredStatus(),
        "{}",
        definition.volumes().stream().map(Payloads::of).toList(),
        definition.containerDefinitions().stream()
            .map(container -> of(container, overrides(task, container), definition))
            .toList());
  }

  /** Amazon's agent refuses a volume without a host. */
  private static TaskDefinition.Volume of(TaskDefinition.Volume volume) {
    return volume.host() == null
        ? new TaskDefinition.Volume(volume.name(), new TaskDefinition.Volume.Host(null))
        : volume;
  }

  /** The limit of a container; 0: none. */
  private static int memory(ContainerDefinition container, TaskDefinition definition) {
    if (container.memory() != null) {
      return container.memory();
    }
    return definition.memory() == null
        ? 0
        : Math.max(Integer.parseInt(definition.memory()), container.reservedMemory());
  }

  private static Task.Overrides.OfContainer overrides(Task task, ContainerDefinition container) {
    return task.overrides().containerOverrides().stream()
        .filter(each -> container.name().equals(each.name()))
        .findFirst()
        .orElseGet(() -> new Task.Overrides.OfContainer(container.name(), null, null));
  }

  private static PayloadMessage.OfContainer of(
      ContainerDefinition container,
      Task.Overrides.OfContainer overrides,
      TaskDefinition definition) {
    List<String> command = overrides.command();
    return new PayloadMessage.OfContainer(
        container.name(),
        container.image(),
        container.cpu() > 0 || definition.cpu() == null
            ? container.cpu()
            : Integer.parseInt(definition.cpu()),
        memory(container, definition),
        container.isEssential(),
        container.entryPoint(),
        container.command(),
        environment(container.environment(), overrides.environment()),
        container.links(),
        container.portMappings(),
        container.mountPoints(),
        container.volumesFrom(),
        command == null ? "{}" : MAPPER.writeValueAsString(Map.of("command", command)),
        new PayloadMessage.DockerConfig(
            DOCKER_API,
            MAPPER.writeValueAsString(config(container)),
            MAPPER.writeValueAsString(hostConfig(container, definition))));
  }

  private static SortedMap<String, String> environment(
      List<KeyValuePair> defined, @Nullable List<KeyValuePair> overrides) {
    SortedMap<String, String> environment = new TreeMap<>();
    defined.forEach(each -> environment.put(each.name(), Strings.nullToEmpty(each.value())));
    if (overrides != null) {
      overrides.forEach(each -> environment.put(each.name(), Strings.nullToEmpty(each.value())));
    }
    return environment;
  }

  /** The container's own settings, as "Create a container" of the Docker Engine API has them. */
  private static Map<String, Object> config(ContainerDefinition container) {
    Map<String, Object> config = new LinkedHashMap<>();
    put(config, "Hostname", container.hostname());
    put(config, "User", container.user());
    put(config, "WorkingDir", container.workingDirectory());
    put(config, "Labels", container.dockerLabels());
    put(config, "NetworkDisabled", container.disableNetworking());
    return config;
  }

  /** The settings of the same call that concern the host. */
  private static Map<String, Object> hostConfig(
      ContainerDefinition container, TaskDefinition definition) {
    Map<String, Object> config = new LinkedHashMap<>();
    put(config, "NetworkMode", definition.networkMode());
    Integer reservation = container.memoryReservation();
    put(config, "MemoryReservation", reservation == null ? null : (long) reservation << 20);
    put(config, "Privileged", container.privileged());
    put(config, "ReadonlyRootfs", container.readonlyRootFilesystem());
    put(config, "Dns", container.dnsServers());
    put(config, "DnsSearch", container.dnsSearchDomains());
    put(config, "SecurityOpt", container.dockerSecurityOptions());
    if (container.extraHosts() != null) {
      config.put(
          "ExtraHosts",
          container.extraHosts().stream()
              .map(host -> host.hostname() + ":" + host.ipAddress())
              .toList());
    }
    if (container.ulimits() != null) {
      config.put(
          "Ulimits",
          container.ulimits().stream()
              .map(each ->
                  Map.of("Name", each.name(), "Soft", each.softLimit(), "Hard", each.hardLimit()))
              .toList());
    }
    ContainerDefinition.LogConfiguration log = container.logConfiguration();
    if (log != null) {
      SortedMap<String, String> options = log.options();
      config.put(
          "LogConfig",
          Map.of("Type", log.logDriver(), "Config", options == null ? Map.of() : options));
    }
    return config;
  }

  private static void put(Map<String, Object> config, String name, @Nullable Object value) {
    if (value != null) {
      config.put(name, value);
    }
  }
}
