package dev.ordinal.manager.agents;

import dev.ordinal.manager.json.Times;
import dev.ordinal.manager.model.Container;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.PortMapping;
import dev.ordinal.manager.model.ContainerWarnings;
import dev.ordinal.manager.model.ServerChecks;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskDefinition.Volume;
import dev.ordinal.manager.model.TaskRole;
import dev.ordinal.manager.network.Provisions;
import dev.ordinal.manager.protocol.Frame;
import dev.ordinal.manager.protocol.PayloadMessage;
import dev.ordinal.manager.protocol.PayloadMessage.Association;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import tools.jackson.databind.json.JsonMapper;

/** Translates tasks into the messages of the agent protocol. */
final class Payloads {
  private static final JsonMapper MAPPER = Times.MILLIS.mapper();

  /** Amazon's agent raises it to the oldest version that its Docker has. */
  private static final String DOCKER_API = "1.17";

  /** The first version with a health check's start period; it has all other settings too. */
  static final String DOCKER_API_WITH_ALL = "1.29";

  private static final double UNITS_OF_A_CORE = 1_024;

  /** How the group of a service's task begins. */
  private static final String SERVICE = "service:";

  private Payloads() {}

  /**
   * What a task is to its service or environment.
   *
   * @param needsFreshImages whether it must fail if an image cannot be pulled
   */
  record Role(boolean isDaemon, boolean needsFreshImages) {}

  static String frame(String type, Object message) {
    return MAPPER.writeValueAsString(new Frame<>(type, message));
  }

  /**
   * The message for one task.
   *
   * @param definition with the task's overrides
   */
  static PayloadMessage.OfTask of(
      Task task,
      TaskDefinition definition,
      Function<ContainerDefinition, ContainerValues> values,
      Provisions provisions,
      Role role) {
    return new PayloadMessage.OfTask(
        task.taskArn(),
        definition.family(),
        Integer.toString(definition.revision()),
        task.progress().desiredStatus(),
        "{}",
        definition.volumes().stream().map(Payloads::of).toList(),
        definition.containerDefinitions().stream()
            .map(container -> of(container, task, definition, values.apply(container)))
            .toList(),
        definition.cpu() == null ? null : Integer.parseInt(definition.cpu()) / UNITS_OF_A_CORE,
        definition.memory() == null ? null : Integer.valueOf(definition.memory()),
        definition.networkMode(),
        definition.pidMode(),
        definition.ipcMode(),
        task.progress().containers().stream().flatMap(Payloads::gpus).toList(),
        task.progress().lastStatus(),
        launch(task, definition, provisions, role));
  }

  private static PayloadMessage.OfLaunch launch(
      Task task, TaskDefinition definition, Provisions provisions, Role role) {
    List<PayloadMessage.OfChecks> checks =
        task.progress().containers().stream()
            .map(each ->
                new PayloadMessage.OfChecks(
                    each.name(),
                    ServerChecks.of(task, each.name()),
                    each.health(),
                    ContainerWarnings.in(each.reason()).check()))
            .filter(each -> !each.checks().isEmpty())
            .toList();
    return new PayloadMessage.OfLaunch(
        task.clusterName(),
        task.group().startsWith(SERVICE) ? task.group().substring(SERVICE.length()) : null,
        task.setup().launchType(),
        task.setup().availabilityZone(),
        task.setup().enableExecuteCommand(),
        task.limits().lostAfterSeconds(),
        provisions.equals(Provisions.NONE) ? null : provisions,
        role.isDaemon() ? true : null,
        checks.isEmpty() ? null : checks,
        role.needsFreshImages() ? true : null,
        TaskRole.of(definition).orElse(null),
        null);
  }

  private static Stream<Association> gpus(Container container) {
    return Objects.requireNonNullElse(container.spec().gpuIds(), List.<String>of()).stream()
        .map(id -> new Association(id, Association.GPU, List.of(container.name())));
  }

  private static PayloadMessage.OfVolume of(Volume volume) {
    String name = volume.name();
    if (volume.dockerVolumeConfiguration() != null) {
      return new PayloadMessage.OfVolume(
          name, "docker", null, volume.dockerVolumeConfiguration(), null);
    } else if (volume.efsVolumeConfiguration() != null) {
      return new PayloadMessage.OfVolume(name, "efs", null, null, volume.efsVolumeConfiguration());
    }
    // Amazon's agent refuses a volume of this type without a host.
    Volume.Host host = Objects.requireNonNullElse(volume.host(), new Volume.Host(null));
    return new PayloadMessage.OfVolume(name, "host", host, null, null);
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

  static Task.Overrides.OfContainer overrides(Task task, ContainerDefinition container) {
    return task.overrides().containerOverrides().stream()
        .filter(each -> container.name().equals(each.name()))
        .findFirst()
        .orElseGet(() -> new Task.Overrides.OfContainer(container.name(), null, null));
  }

  private static PayloadMessage.OfContainer of(
      ContainerDefinition container, Task task, TaskDefinition definition, ContainerValues values) {
    Task.Overrides.OfContainer overrides = overrides(task, container);
    List<String> command = overrides.command();
    int memory = memory(container, definition);
    return new PayloadMessage.OfContainer(
        container.name(),
        container.image(),
        container.cpu() > 0 || definition.cpu() == null
            ? container.cpu()
            : Integer.parseInt(definition.cpu()),
        memory,
        container.isEssential(),
        container.entryPoint(),
        container.command(),
        values.environment(),
        container.links(),
        container.portMappings().stream().map(Payloads::of).toList(),
        container.mountPoints(),
        container.volumesFrom(),
        command == null ? "{}" : MAPPER.writeValueAsString(Map.of("command", command)),
        new PayloadMessage.DockerConfig(
            dockerApi(container),
            MAPPER.writeValueAsString(DockerSettings.config(container)),
            MAPPER.writeValueAsString(
                DockerSettings.hostConfig(container, definition, memory, values.logOptions()))),
        state(task, container).containerArn(),
        Objects.requireNonNullElse(container.dependsOn(), List.of()),
        container.startTimeout(),
        container.stopTimeout(),
        container.restartPolicy(),
        container.healthCheck() == null ? null : "docker",
        container.firelensConfiguration(),
        values.registry());
  }

  private static Container state(Task task, ContainerDefinition container) {
    return task.progress().containers().stream()
        .filter(each -> each.name().equals(container.name()))
        .findFirst()
        .orElseThrow();
  }

  private static String dockerApi(ContainerDefinition container) {
    boolean isPlain =
        container.healthCheck() == null
            && container.linuxParameters() == null
            && container.systemControls() == null;
    return isPlain ? DOCKER_API : DOCKER_API_WITH_ALL;
  }

  private static PortMapping of(PortMapping port) {
    return new PortMapping(
        port.containerPort(),
        port.hostPort(),
        port.protocol(),
        null,
        null,
        port.containerPortRange());
  }
}
