package dev.ordinal.manager.model;

import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/**
 * The definition of one container of a task. Null means Docker's default.
 *
 * @param cpu units, 1,024 a core
 * @param memory the limit in MiB
 * @param memoryReservation the reserved MiB
 * @param essential whether the task ends when this container does
 */
public record ContainerDefinition(
    String name,
    String image,
    int cpu,
    @Nullable Integer memory,
    @Nullable Integer memoryReservation,
    List<String> links,
    List<PortMapping> portMappings,
    @Nullable Boolean essential,
    @Nullable List<String> entryPoint,
    @Nullable List<String> command,
    List<KeyValuePair> environment,
    List<MountPoint> mountPoints,
    List<VolumeFrom> volumesFrom,
    @Nullable String hostname,
    @Nullable String user,
    @Nullable String workingDirectory,
    @Nullable Boolean disableNetworking,
    @Nullable Boolean privileged,
    @Nullable Boolean readonlyRootFilesystem,
    @Nullable List<String> dnsServers,
    @Nullable List<String> dnsSearchDomains,
    @Nullable List<HostEntry> extraHosts,
    @Nullable List<String> dockerSecurityOptions,
    @Nullable SortedMap<String, String> dockerLabels,
    @Nullable List<Ulimit> ulimits,
    @Nullable LogConfiguration logConfiguration) {
  public ContainerDefinition {
    essential = essential == null || essential;
    links = Lists.copyOrEmpty(links);
    portMappings = Lists.copyOrEmpty(portMappings);
    environment = Lists.copyOrEmpty(environment);
    mountPoints = Lists.copyOrEmpty(mountPoints);
    volumesFrom = Lists.copyOrEmpty(volumesFrom);
  }

  /** A published port of the container; {@code hostPort} 0: any free one. */
  public record PortMapping(int containerPort, int hostPort, @Nullable String protocol) {
    public PortMapping {
      protocol = protocol == null ? "tcp" : protocol;
    }
  }

  /** An environment variable, or another pair of texts. */
  public record KeyValuePair(String name, @Nullable String value) {
    public KeyValuePair {
      Objects.requireNonNull(name, "name");
    }
  }

  /** Where a volume of the task is mounted. */
  public record MountPoint(String sourceVolume, String containerPath, @Nullable Boolean readOnly) {
    public MountPoint {
      Objects.requireNonNull(sourceVolume, "sourceVolume");
    }
  }

  /** Mounts the volumes of another container. */
  public record VolumeFrom(String sourceContainer, @Nullable Boolean readOnly) {
    public VolumeFrom {
      Objects.requireNonNull(sourceContainer, "sourceContainer");
    }
  }

  /** A line of {@code /etc/hosts}. */
  public record HostEntry(String hostname, String ipAddress) {
    public HostEntry {
      Objects.requireNonNull(hostname, "hostname");
      Objects.requireNonNull(ipAddress, "ipAddress");
    }
  }

  /** A resource limit (ulimit). */
  public record Ulimit(String name, int softLimit, int hardLimit) {
    public Ulimit {
      Objects.requireNonNull(name, "name");
    }
  }

  /** Where output goes. */
  public record LogConfiguration(String logDriver, @Nullable SortedMap<String, String> options) {
    public LogConfiguration {
      Objects.requireNonNull(logDriver, "logDriver");
    }
  }

  /** The same with the resources of {@code other}; command and environment stay. */
  ContainerDefinition with(Task.Overrides.OfContainer other) {
    return new ContainerDefinition(
        name,
        image,
        other.cpu() == null ? cpu : other.cpu(),
        other.memory() == null ? memory : other.memory(),
        other.memoryReservation() == null ? memoryReservation : other.memoryReservation(),
        links,
        portMappings,
        essential,
        entryPoint,
        command,
        environment,
        mountPoints,
        volumesFrom,
        hostname,
        user,
        workingDirectory,
        disableNetworking,
        privileged,
        readonlyRootFilesystem,
        dnsServers,
        dnsSearchDomains,
        extraHosts,
        dockerSecurityOptions,
        dockerLabels,
        ulimits,
        logConfiguration);
  }

  public boolean isEssential() {
    return Boolean.TRUE.equals(essential);
  }

  /** The memory reserved on the instance, in MiB. */
  public int reservedMemory() {
    if (memoryReservation != null && memoryReservation > 0) {
      return memoryReservation;
    }
    return memory == null ? 0 : memory;
  }
}
