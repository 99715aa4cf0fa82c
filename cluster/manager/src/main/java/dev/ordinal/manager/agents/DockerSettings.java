package dev.ordinal.manager.agents;

import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.HealthCheck;
import dev.ordinal.manager.model.LinuxParameters;
import dev.ordinal.manager.model.TaskDefinition;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Translates a container definition into the two objects of "Create a container" in the Docker
 * Engine API. Agents pass them on to Docker.
 */
final class DockerSettings {
  private static final int MIB_BITS = 20;

  private final Map<String, Object> settings = new LinkedHashMap<>();

  private DockerSettings() {}

  /** The container's own settings. */
  static Map<String, Object> config(ContainerDefinition container) {
    return new DockerSettings()
        .put("Hostname", container.hostname())
        .put("User", container.user())
        .put("WorkingDir", container.workingDirectory())
        .put("Labels", container.dockerLabels())
        .put("NetworkDisabled", container.disableNetworking())
        .put("OpenStdin", container.interactive())
        .put("Tty", container.pseudoTerminal())
        .put("Healthcheck", container.healthCheck(), DockerSettings::healthCheck)
        .settings;
  }

  private static Map<String, Object> healthCheck(HealthCheck check) {
    return new DockerSettings()
        .put("Test", check.command())
        .put("Interval", check.interval(), DockerSettings::nanos)
        .put("Timeout", check.timeout(), DockerSettings::nanos)
        .put("StartPeriod", check.startPeriod(), DockerSettings::nanos)
        .put("Retries", check.retries())
        .settings;
  }

  /**
   * The settings that concern the host.
   *
   * @param memory the container's limit in MiB; 0: none
   * @param logOptions the options of its log driver, secret ones included
   */
  static Map<String, Object> hostConfig(
      ContainerDefinition container,
      TaskDefinition definition,
      int memory,
      Map<String, String> logOptions) {
    DockerSettings host =
        new DockerSettings()
            .put("NetworkMode", definition.isAwsvpc() ? null : definition.networkMode())
            .put("MemoryReservation", container.memoryReservation(), DockerSettings::bytes)
            .put("Privileged", container.privileged())
            .put("ReadonlyRootfs", container.readonlyRootFilesystem())
            .put("Dns", container.dnsServers())
            .put("DnsSearch", container.dnsSearchDomains())
            .put("SecurityOpt", container.dockerSecurityOptions())
            .putEach(
                "ExtraHosts", container.extraHosts(), at -> at.hostname() + ":" + at.ipAddress())
            .putEach("Ulimits", container.ulimits(), DockerSettings::ulimit)
            .put("Sysctls", container.systemControls(), DockerSettings::sysctls)
            .put(
                "LogConfig",
                container.logConfiguration(),
                log -> Map.of("Type", log.logDriver(), "Config", logOptions));
    if (container.linuxParameters() != null) {
      host.add(container.linuxParameters(), memory);
    }
    return host.settings;
  }

  private void add(LinuxParameters linux, int memory) {
    if (linux.capabilities() != null) {
      put("CapAdd", linux.capabilities().add()).put("CapDrop", linux.capabilities().drop());
    }
    putEach("Devices", linux.devices(), DockerSettings::device)
        .put("Init", linux.initProcessEnabled())
        .put("ShmSize", linux.sharedMemorySize(), DockerSettings::bytes)
        .put("Tmpfs", linux.tmpfs(), DockerSettings::tmpfs);
    if (linux.maxSwap() != null && memory > 0) {
      // Docker's figure includes the memory. ECS uses the swappiness only together with maxSwap.
      put("MemorySwap", bytes(memory) + bytes(linux.maxSwap()));
      put("MemorySwappiness", linux.swappiness());
    }
  }

  private static Map<String, Object> ulimit(ContainerDefinition.Ulimit limit) {
    return Map.of("Name", limit.name(), "Soft", limit.softLimit(), "Hard", limit.hardLimit());
  }

  private static Map<String, String> sysctls(List<ContainerDefinition.SystemControl> controls) {
    Map<String, String> byName = new TreeMap<>();
    controls.forEach(control -> byName.put(control.namespace(), control.value()));
    return byName;
  }

  private static Map<String, String> device(LinuxParameters.Device device) {
    List<String> named = device.permissions();
    String permissions =
        named == null || named.isEmpty()
            ? "rwm"
            : named.stream()
                .map(each -> each.substring(0, 1))
                .distinct()
                .collect(Collectors.joining());
    return Map.of(
        "PathOnHost", device.hostPath(),
        "PathInContainer", Objects.requireNonNullElse(device.containerPath(), device.hostPath()),
        "CgroupPermissions", permissions);
  }

  private static Map<String, String> tmpfs(List<LinuxParameters.Tmpfs> mounts) {
    Map<String, String> byPath = new TreeMap<>();
    for (LinuxParameters.Tmpfs mount : mounts) {
      List<String> options =
          new ArrayList<>(Objects.requireNonNullElse(mount.mountOptions(), List.of()));
      options.add("size=" + mount.size() + "m");
      byPath.put(mount.containerPath(), String.join(",", options));
    }
    return byPath;
  }

  private static long bytes(int mib) {
    return (long) mib << MIB_BITS;
  }

  private static long nanos(int seconds) {
    return Duration.ofSeconds(seconds).toNanos();
  }

  private DockerSettings put(String name, @Nullable Object value) {
    return put(name, value, same -> same);
  }

  private <T> DockerSettings put(String name, @Nullable T value, Function<T, Object> form) {
    if (value != null) {
      settings.put(name, form.apply(value));
    }
    return this;
  }

  private <T> DockerSettings putEach(
      String name, @Nullable List<T> values, Function<T, Object> form) {
    return put(name, values, all -> all.stream().map(form).toList());
  }
}
