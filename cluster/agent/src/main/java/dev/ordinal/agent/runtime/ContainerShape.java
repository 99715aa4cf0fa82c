package dev.ordinal.agent.runtime;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.command.CreateContainerCmd;
import com.github.dockerjava.api.model.AccessMode;
import com.github.dockerjava.api.model.Bind;
import com.github.dockerjava.api.model.ContainerConfig;
import com.github.dockerjava.api.model.ExposedPort;
import com.github.dockerjava.api.model.HostConfig;
import com.github.dockerjava.api.model.InternetProtocol;
import com.github.dockerjava.api.model.Link;
import com.github.dockerjava.api.model.PortBinding;
import com.github.dockerjava.api.model.Ports;
import com.github.dockerjava.api.model.Volume;
import com.github.dockerjava.api.model.VolumesFrom;
import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.model.ContainerDefinition.MountPoint;
import dev.ordinal.manager.model.ContainerDefinition.PortMapping;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates a container of a task into the Docker API. */
record ContainerShape(
    PayloadMessage.OfTask task, PayloadMessage.OfContainer container, Optional<String> network) {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** Docker refuses fewer. */
  private static final int CPU_SHARES_MIN = 2;

  private static final int MIB_BITS = 20;

  /** The labels by which the container is found. */
  Map<String, String> labels() {
    return Map.of(
        "com.amazonaws.ecs.task-arn", task.arn(),
        "com.amazonaws.ecs.container-name", container.name());
  }

  /** Creates the container and returns its ID. */
  String create(DockerClient docker) {
    ContainerConfig config = read(container.dockerConfig().config(), ContainerConfig.class);
    Map<String, String> labels = new TreeMap<>();
    if (config.getLabels() != null) {
      labels.putAll(config.getLabels());
    }
    labels.putAll(labels());
    CreateContainerCmd create =
        docker
            .createContainerCmd(container.image())
            .withName(name(container.name()))
            .withLabels(labels)
            .withEnv(environment())
            .withExposedPorts(container.portMappings().stream().map(ContainerShape::port).toList())
            .withHostConfig(hostConfig());
    ifGiven(container.entryPoint(), create::withEntrypoint);
    ifGiven(command(), create::withCmd);
    ifGiven(config.getHostName(), create::withHostName);
    ifGiven(config.getUser(), create::withUser);
    ifGiven(config.getWorkingDir(), create::withWorkingDir);
    ifGiven(config.getNetworkDisabled(), create::withNetworkDisabled);
    return create.exec().getId();
  }

  /** Ignores empty lists, as they would override the image's settings. */
  private static <T> void ifGiven(@Nullable T value, Consumer<T> setter) {
    if (value != null && !List.of().equals(value)) {
      setter.accept(value);
    }
  }

  private String name(String of) {
    String id = task.arn().substring(task.arn().lastIndexOf('/') + 1);
    return "ecs-%s-%s-%s-%s".formatted(task.family(), task.version(), of, id);
  }

  private List<String> environment() {
    return container.environment().entrySet().stream()
        .map(each -> each.getKey() + "=" + each.getValue())
        .toList();
  }

  private @Nullable List<String> command() {
    Overrides overrides = read(container.overrides(), Overrides.class);
    return overrides.command() == null ? container.command() : overrides.command();
  }

  private record Overrides(@Nullable List<String> command) {}

  private HostConfig hostConfig() {
    HostConfig config =
        read(container.dockerConfig().hostConfig(), HostConfig.class)
            .withCpuShares(Math.max(CPU_SHARES_MIN, container.cpu()))
            .withPortBindings(container.portMappings().stream().map(ContainerShape::bind).toList())
            .withBinds(container.mountPoints().stream().map(this::bind).toList())
            .withVolumesFrom(
                container.volumesFrom().stream()
                    .map(from ->
                        new VolumesFrom(name(from.sourceContainer()), mode(from.readOnly())))
                    .toArray(VolumesFrom[]::new))
            .withLinks(container.links().stream().map(this::link).toArray(Link[]::new));
    if (container.memory() > 0) {
      config.withMemory((long) container.memory() << MIB_BITS);
    }
    if (config.getNetworkMode() == null || config.getNetworkMode().isEmpty()) {
      network.ifPresent(config::withNetworkMode);
    }
    return config;
  }

  private static ExposedPort port(PortMapping mapping) {
    return new ExposedPort(
        mapping.containerPort(), InternetProtocol.parse(String.valueOf(mapping.protocol())));
  }

  private static PortBinding bind(PortMapping mapping) {
    Ports.Binding outside =
        mapping.hostPort() == 0
            ? Ports.Binding.empty()
            : Ports.Binding.bindPort(mapping.hostPort());
    return new PortBinding(outside, port(mapping));
  }

  /** Mounts a folder or volume named in the definition, or one that is deleted with the task. */
  private Bind bind(MountPoint mount) {
    return new Bind(
        lasting(mount).orElseGet(() -> name(mount.sourceVolume())),
        new Volume(mount.containerPath()),
        mode(mount.readOnly()));
  }

  private Optional<String> lasting(MountPoint mount) {
    return task.volumes().stream()
        .filter(volume -> volume.name().equals(mount.sourceVolume()))
        .flatMap(volume -> Stream.ofNullable(volume.host()))
        .flatMap(host -> Stream.ofNullable(host.sourcePath()))
        .filter(path -> !path.isEmpty())
        .findFirst();
  }

  /** The volumes that are deleted with the task. */
  List<String> ownVolumes() {
    return container.mountPoints().stream()
        .filter(mount -> lasting(mount).isEmpty())
        .map(mount -> name(mount.sourceVolume()))
        .toList();
  }

  private static AccessMode mode(@Nullable Boolean readOnly) {
    return Boolean.TRUE.equals(readOnly) ? AccessMode.ro : AccessMode.rw;
  }

  /** {@code NAME} or {@code NAME:ALIAS}. */
  private Link link(String text) {
    List<String> parts = List.of(text.split(":", 2));
    return new Link(name(parts.getFirst()), parts.getLast());
  }

  private static <T> T read(String json, Class<T> type) {
    try {
      return MAPPER.readValue(json, type);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException(
          "not a valid %s: %s".formatted(type.getSimpleName(), json), e);
    }
  }

  /** The published ports of a running container. */
  static List<NetworkBinding> bindings(DockerClient docker, String id) {
    Ports ports = docker.inspectContainerCmd(id).exec().getNetworkSettings().getPorts();
    List<NetworkBinding> bindings = new ArrayList<>();
    ports
        .getBindings()
        .forEach((inside, outside) -> {
          if (outside != null && outside.length > 0) {
            bindings.add(
                new NetworkBinding(
                    outside[0].getHostIp(),
                    inside.getPort(),
                    Integer.parseInt(outside[0].getHostPortSpec()),
                    inside.getProtocol().toString()));
          }
        });
    return bindings;
  }
}
