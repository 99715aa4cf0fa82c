package dev.ordinal.agent.runtime;

import dev.ordinal.agent.network.plan.NameIndex;
import dev.ordinal.agent.runtime.ContainerRuntime.StartFailed;
import dev.ordinal.manager.model.Container.NetworkBinding;
import dev.ordinal.manager.network.GangVariables;
import dev.ordinal.manager.protocol.PayloadMessage;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Translates the containers of a task into requests of "Create a container" in the Docker API.
 *
 * <p>Containers that share a namespace get it from a further one, the <i>pause container</i>. It
 * does nothing, so the namespace and its published ports survive the restart of any other.
 *
 * @param network for the modes bridge and awsvpc; empty: the engine's default
 * @param cgroup the parent that limits the task; empty: each container is limited alone
 */
record ContainerShape(
    PayloadMessage.OfTask task, Optional<String> network, Optional<String> cgroup) {
  /** No container of a definition can have this name. */
  static final String PAUSE = "ordinal.pause";

  private static final String OF_TASK = "task";

  /** The settings that Docker accepts only from the owner of a network namespace. */
  private static final List<String> RESOLVER = List.of("Dns", "DnsSearch", "ExtraHosts");

  /** Docker refuses fewer. */
  private static final int CPU_SHARES_MIN = 2;

  private static final long QUOTA_MICROS_MIN = 1_000;
  private static final int MIB_BITS = 20;
  private static final long ENGINE_SHARED_BYTES = 64L << MIB_BITS;

  /** The name in Docker of a container or volume of a task. */
  static String name(PayloadMessage.OfTask task, String of) {
    return "ecs-%s-%s-%s-%s"
        .formatted(task.family(), task.version(), of, ContainerSettings.id(task.arn()));
  }

  /** Whether {@link #name} has made {@code name} for the task with this ARN. */
  static boolean isOf(String task, String name) {
    return name.startsWith("ecs-") && name.endsWith("-" + ContainerSettings.id(task));
  }

  static TaskCgroups.Size size(PayloadMessage.OfTask task) {
    long quota =
        task.cpu() == null
            ? 0
            : Math.max(QUOTA_MICROS_MIN, Math.round(task.cpu() * TaskCgroups.PERIOD_MICROS));
    long shares =
        task.cpu() == null
            ? task.containers().stream().mapToLong(PayloadMessage.OfContainer::cpu).sum()
            : Math.round(task.cpu() * TaskCgroups.UNITS_A_CORE);
    return new TaskCgroups.Size(
        quota, task.memory() == null ? 0 : (long) task.memory() << MIB_BITS, shares);
  }

  static boolean needsPause(PayloadMessage.OfTask task) {
    return (sharesNetwork(task) && !hasLoneUser(task))
        || OF_TASK.equals(task.pidMode())
        || OF_TASK.equals(task.ipcMode())
        || new DockerVolumes(task).needPause();
  }

  /**
   * Whether the task's network has one user that runs once, and nothing must precede that. A rank
   * of a gang may exit while its last bytes are still on their way.
   */
  private static boolean hasLoneUser(PayloadMessage.OfTask task) {
    return task.provisions().address() != null
        && task.containers().size() == 1
        && task.containers().getFirst().restartPolicy() == null
        && !task.containers().getFirst().environment().containsKey(GangVariables.MAIN_TASK)
        && !hasPorts(task);
  }

  static boolean hasPorts(PayloadMessage.OfTask task) {
    return task.containers().stream().anyMatch(each -> !each.portMappings().isEmpty());
  }

  /** Whether a container that the engine describes is in the network of a pause container. */
  static boolean hasJoinedPause(JsonNode described) {
    return described.at("/HostConfig/NetworkMode").asString("").startsWith("container:");
  }

  static boolean sharesNetwork(PayloadMessage.OfTask task) {
    return ContainerSettings.AWSVPC.equals(task.networkMode());
  }

  /**
   * The request for a container of the task.
   *
   * @param folders see {@link DockerVolumes#provide}
   */
  ObjectNode of(PayloadMessage.OfContainer container, Map<String, String> folders)
      throws StartFailed {
    ContainerSettings settings = new ContainerSettings(task, container);
    ObjectNode request = settings.config().put("Image", container.image());
    settings.allLabels().forEach(request.putObject("Labels")::put);
    ArrayNode variables = request.putArray("Env");
    settings.environment().forEach((name, value) -> variables.add(name + "=" + value));
    // An empty list would override the image's.
    settings.entryPoint().forEach(word -> request.withArrayProperty("Entrypoint").add(word));
    settings.command().forEach(word -> request.withArrayProperty("Cmd").add(word));
    // Docker uses it when it stops the container for its own shutdown.
    Optional.ofNullable(container.stopTimeout())
        .ifPresent(time -> request.put("StopTimeout", time));
    ObjectNode host = settings.hostConfig();
    request.set("HostConfig", host);
    connect(settings, request);
    if (!sharesNetwork(task)) {
      resolve(host);
    }
    limit(container, host);
    if (task.ipcMode() == null && sharedBytes(settings) > 0) {
      host.put("ShmSize", sharedBytes(settings));
    }
    giveGpus(task.gpuIds(container.name()), request);
    new DockerVolumes(task).mount(container, folders, host);
    share(host, "PidMode", task.pidMode());
    share(host, "IpcMode", task.ipcMode());
    return request;
  }

  private void connect(ContainerSettings settings, ObjectNode request) {
    ObjectNode host = request.withObjectProperty("HostConfig");
    switch (settings.networkMode()) {
      case ContainerSettings.AWSVPC -> {
        request.remove("Hostname");
        host.remove(RESOLVER);
        if (needsPause(task)) {
          host.put("NetworkMode", "container:" + name(task, PAUSE));
        } else {
          giveNetwork(request);
        }
      }
      case ContainerSettings.BRIDGE -> {
        network.ifPresent(name -> host.put("NetworkMode", name));
        publish(settings.ports(), request);
        new ContainerNames(task).link(settings.container(), network, request);
      }
      case ContainerSettings.HOST ->
          new ContainerNames(task)
              .resolveToLoopback(host.put("NetworkMode", ContainerSettings.HOST));
      default -> host.put("NetworkMode", settings.networkMode());
    }
  }

  /** A container with its own {@code dnsServers} keeps them. */
  private void resolve(ObjectNode host) {
    String resolver = task.provisions().resolver();
    if (resolver != null && host.path("Dns").isEmpty()) {
      host.putArray("Dns").add(resolver);
      if (!host.path("NetworkMode").asString("").matches("|default|bridge|host")) {
        // In a named network, Docker forwards no short name if anybody else sets ndots. Any option
        // displaces those of the machine, and this one is the default.
        host.putArray("DnsOptions").add("attempts:2");
      } else if (host.path("DnsSearch").isEmpty()) {
        // A search domain of the machine must not lead a short name to another host.
        host.putArray("DnsOptions").add("ndots:0");
      }
    }
  }

  static void publish(List<NetworkBinding> ports, ObjectNode request) {
    for (NetworkBinding port : ports) {
      request.withObjectProperty("ExposedPorts").putObject(key(port));
      request
          .withObjectProperty("HostConfig")
          .withObjectProperty("PortBindings")
          .withArrayProperty(key(port))
          .addObject()
          .put("HostIp", ContainerSettings.ANY_ADDRESS.equals(port.bindIP()) ? "" : port.bindIP())
          .put("HostPort", port.hostPort() == 0 ? "" : Integer.toString(port.hostPort()));
    }
  }

  /** Docker's name for a port of a container, such as {@code 80/tcp}. */
  static String key(NetworkBinding port) {
    return port.containerPort() + "/" + port.protocol();
  }

  private void limit(PayloadMessage.OfContainer container, ObjectNode host) {
    host.put("CpuShares", Math.max(CPU_SHARES_MIN, container.cpu()));
    host.put("Memory", (long) container.memory() << MIB_BITS);
    if (cgroup.isPresent()) {
      host.put("CgroupParent", cgroup.get());
    } else if (size(task).quotaMicros() > 0) {
      host.put("CpuPeriod", TaskCgroups.PERIOD_MICROS).put("CpuQuota", size(task).quotaMicros());
    }
  }

  /**
   * The size of {@code /dev/shm}; 0: the engine's default, which is too small for PyTorch's data
   * loader. Its pages count as the container's memory, so a large one takes nothing from others.
   */
  private long sharedBytes(ContainerSettings settings) {
    JsonNode host = settings.hostConfig();
    long limit =
        settings.container().memory() > 0
            ? (long) settings.container().memory() << MIB_BITS
            : Math.max(size(task).memoryBytes(), host.path("MemoryReservation").asLong(0));
    long asked = host.path("ShmSize").asLong(0);
    return asked > 0 || limit <= ENGINE_SHARED_BYTES ? asked : limit;
  }

  /** Gives these GPUs to the container that {@code request} creates. */
  static void giveGpus(List<String> gpus, ObjectNode request) {
    if (!gpus.isEmpty()) {
      ObjectNode devices =
          request.withObjectProperty("HostConfig").putArray("DeviceRequests").addObject();
      gpus.forEach(devices.putArray("DeviceIDs")::add);
      devices.putArray("Capabilities").addArray().add("gpu");
    }
  }

  private void share(ObjectNode host, String namespace, @Nullable String mode) {
    if (mode != null) {
      host.put(namespace, mode.equals(OF_TASK) ? "container:" + name(task, PAUSE) : mode);
    }
  }

  /** The request for the pause container. It has no limits, and is outside the task's cgroup. */
  ObjectNode ofPause() {
    ObjectNode request = JsonMapper.shared().createObjectNode().put("Image", PauseImage.NAME);
    request.putArray("Entrypoint").add(PauseImage.PROGRAM);
    EcsLabels.of(task, PAUSE).forEach(request.putObject("Labels")::put);
    ObjectNode host = request.putObject("HostConfig").put("ReadonlyRootfs", true);
    new DockerVolumes(task).mountInPause(host);
    host.putArray("CapDrop").add("ALL");
    host.putObject("LogConfig").put("Type", "none");
    // As process 1 of the task it inherits orphans, which Docker's init reaps.
    host.put("Init", OF_TASK.equals(task.pidMode()));
    if (OF_TASK.equals(task.ipcMode())) {
      long bytes = ContainerSettings.of(task).stream().mapToLong(this::sharedBytes).max().orElse(0);
      host.put("IpcMode", "shareable").put("ShmSize", bytes);
    }
    if (sharesNetwork(task)) {
      giveNetwork(request);
    } else {
      host.put("NetworkMode", "none");
    }
    return request;
  }

  /** Makes a container the owner of the task's network namespace. */
  private void giveNetwork(ObjectNode owner) {
    ObjectNode host = owner.withObjectProperty("HostConfig");
    network.ifPresent(name -> host.put("NetworkMode", name));
    ContainerSettings.of(task).forEach(each -> addNetworkOf(each, owner));
    new ContainerNames(task).resolveToLoopback(host);
    resolve(host);
    giveAddress(owner);
  }

  void giveAddress(ObjectNode owner) {
    String address = task.provisions().address();
    if (address != null) {
      owner.put("Hostname", NameIndex.hostName(address));
      owner
          .withObject("/NetworkingConfig/EndpointsConfig")
          .putObject(DockerNetworkHost.NETWORK)
          .putObject("IPAMConfig")
          .put("IPv4Address", address);
    }
  }

  private void addNetworkOf(ContainerSettings container, ObjectNode owner) {
    publish(
        container.ports().stream()
            .filter(port -> task.provisions().publishes(port.containerPort()))
            .toList(),
        owner);
    JsonNode hostname = container.config().path("Hostname");
    if (hostname.isString()) {
      owner.set("Hostname", hostname);
    }
    for (String list : RESOLVER) {
      for (JsonNode entry : container.hostConfig().path(list)) {
        owner.withObjectProperty("HostConfig").withArrayProperty(list).add(entry);
      }
    }
  }
}
