package dev.ordinal.manager.model;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The definition of one container of a task. Null means Docker's default.
 *
 * @param cpu units, 1,024 a core
 * @param memory the limit in MiB
 * @param memoryReservation the reserved MiB
 * @param essential whether the task ends when this container does
 * @param startTimeout seconds that other containers wait for this one to meet their condition
 * @param stopTimeout seconds between SIGTERM and SIGKILL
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
    @Nullable LogConfiguration logConfiguration,
    @Nullable RepositoryCredentials repositoryCredentials,
    @Nullable RestartPolicy restartPolicy,
    @Nullable List<EnvironmentFile> environmentFiles,
    @Nullable LinuxParameters linuxParameters,
    @Nullable List<Secret> secrets,
    @Nullable List<Dependency> dependsOn,
    @Nullable Integer startTimeout,
    @Nullable Integer stopTimeout,
    @Nullable String versionConsistency,
    @Nullable Boolean interactive,
    @Nullable Boolean pseudoTerminal,
    @Nullable HealthCheck healthCheck,
    @Nullable List<SystemControl> systemControls,
    @Nullable List<ResourceRequirement> resourceRequirements,
    @Nullable Kept firelensConfiguration,
    @Nullable List<String> credentialSpecs) {
  public ContainerDefinition {
    essential = essential == null || essential;
    links = Lists.copyOrEmpty(links);
    portMappings = Lists.copyOrEmpty(portMappings);
    environment = Lists.copyOrEmpty(environment);
    mountPoints = Lists.copyOrEmpty(mountPoints);
    volumesFrom = Lists.copyOrEmpty(volumesFrom);
  }

  /**
   * A published port of the container, or a range of them.
   *
   * @param containerPort 0 for a range
   * @param hostPort 0: any free one
   * @param containerPortRange {@code FIRST-LAST}; the ports are published on free host ports
   */
  public record PortMapping(
      @JsonInclude(JsonInclude.Include.NON_DEFAULT) int containerPort,
      int hostPort,
      @Nullable String protocol,
      @Nullable String name,
      @Nullable String appProtocol,
      @Nullable String containerPortRange) {
    private static final Pattern RANGE = Pattern.compile("(\\d{1,5})-(\\d{1,5})");

    public PortMapping {
      protocol = protocol == null || protocol.isEmpty() ? "tcp" : protocol;
    }

    public PortMapping(int containerPort, int hostPort, @Nullable String protocol) {
      this(containerPort, hostPort, protocol, null, null, null);
    }

    /** The one port, or all ports of the range; none if the range is malformed. */
    public IntStream containerPorts() {
      if (containerPortRange == null) {
        return IntStream.of(containerPort);
      }
      Matcher range = RANGE.matcher(containerPortRange);
      return range.matches()
          ? IntStream.rangeClosed(
              Integer.parseInt(range.group(1)), Integer.parseInt(range.group(2)))
          : IntStream.empty();
    }

    private PortMapping withHostPort(int other) {
      return new PortMapping(containerPort, other, protocol, name, appProtocol, containerPortRange);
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

  /** Where output goes; {@code secretOptions} are options whose values are secrets. */
  public record LogConfiguration(
      String logDriver,
      @Nullable SortedMap<String, String> options,
      @Nullable List<Secret> secretOptions) {
    public LogConfiguration {
      Objects.requireNonNull(logDriver, "logDriver");
    }
  }

  /** A variable or log option whose value is the secret with the name or ARN {@code valueFrom}. */
  public record Secret(String name, String valueFrom) {
    public Secret {
      Objects.requireNonNull(name, "name");
      Objects.requireNonNull(valueFrom, "valueFrom");
    }
  }

  /** A file of variables, by its ARN; the only {@code type} is {@code s3}. */
  public record EnvironmentFile(String value, String type) {
    public EnvironmentFile {
      Objects.requireNonNull(value, "value");
      Objects.requireNonNull(type, "type");
    }
  }

  /** The name or ARN of the secret with the user name and password for the image's registry. */
  public record RepositoryCredentials(String credentialsParameter) {
    public RepositoryCredentials {
      Objects.requireNonNull(credentialsParameter, "credentialsParameter");
    }
  }

  /**
   * Whether the agent starts an ended container again.
   *
   * @param ignoredExitCodes those after which it does not
   * @param restartAttemptPeriod seconds that the container must have run; null: 300
   */
  public record RestartPolicy(
      boolean enabled,
      @Nullable List<Integer> ignoredExitCodes,
      @Nullable Integer restartAttemptPeriod) {}

  /**
   * Another container that this one waits for.
   *
   * @param condition {@code START}, {@code COMPLETE}, {@code SUCCESS} or {@code HEALTHY}
   */
  public record Dependency(String containerName, String condition) {
    public Dependency {
      Objects.requireNonNull(containerName, "containerName");
      Objects.requireNonNull(condition, "condition");
    }
  }

  /**
   * A command whose exit code says whether the container is healthy. Times are seconds. What is
   * missing gets the default of ECS, so only {@code startPeriod} is ever null.
   *
   * @param command {@code CMD} and the arguments, or {@code CMD-SHELL} and a line for the shell
   */
  public record HealthCheck(
      List<String> command,
      Integer interval,
      Integer timeout,
      Integer retries,
      @Nullable Integer startPeriod) {
    public HealthCheck {
      command = Lists.copyOrEmpty(command);
      interval = Objects.requireNonNullElse(interval, 30);
      timeout = Objects.requireNonNullElse(timeout, 5);
      retries = Objects.requireNonNullElse(retries, 3);
    }
  }

  /** A kernel parameter (sysctl). */
  public record SystemControl(String namespace, String value) {
    public SystemControl {
      Objects.requireNonNull(namespace, "namespace");
      Objects.requireNonNull(value, "value");
    }
  }

  /** An amount or the models of GPUs that the container needs. */
  public record ResourceRequirement(String value, String type) {
    /** The type whose value is a number of devices, or a share of one such as {@code 0.25}. */
    public static final String GPU = "GPU";

    /** The type whose value lists the models that will do, such as {@code T4|A10}. */
    public static final String GPU_MODEL = "GPU_MODEL";

    public ResourceRequirement {
      Objects.requireNonNull(value, "value");
      Objects.requireNonNull(type, "type");
    }
  }

  /**
   * The same with the resources and environment files of {@code other}; command and environment
   * stay.
   */
  ContainerDefinition with(Task.Overrides.OfContainer other) {
    return with(other, portMappings);
  }

  /** An override counts here only if it changes whether there is a command, as placement asks. */
  private @Nullable List<String> commandWith(Task.Overrides.OfContainer other) {
    List<String> given = other.command();
    return given != null && given.isEmpty() != (command == null || command.isEmpty())
        ? given
        : command;
  }

  private ContainerDefinition with(Task.Overrides.OfContainer other, List<PortMapping> ports) {
    return new ContainerDefinition(
        name,
        image,
        other.cpu() == null ? cpu : other.cpu(),
        other.memory() == null ? memory : other.memory(),
        other.memoryReservation() == null ? memoryReservation : other.memoryReservation(),
        links,
        ports,
        essential,
        entryPoint,
        commandWith(other),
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
        logConfiguration,
        repositoryCredentials,
        restartPolicy,
        other.environmentFiles() == null ? environmentFiles : other.environmentFiles(),
        linuxParameters,
        secrets,
        dependsOn,
        startTimeout,
        stopTimeout,
        versionConsistency,
        interactive,
        pseudoTerminal,
        healthCheck,
        systemControls,
        other.resourceRequirements() == null ? resourceRequirements : other.resourceRequirements(),
        firelensConfiguration,
        credentialSpecs);
  }

  /** The same with every port published on any free host port. */
  public ContainerDefinition onFreeHostPorts() {
    return with(
        new Task.Overrides.OfContainer(name, null, null),
        portMappings.stream().map(port -> port.withHostPort(0)).toList());
  }

  public boolean isEssential() {
    return Boolean.TRUE.equals(essential);
  }

  /** The number of GPUs that it uses, whole or in part. */
  public int gpus() {
    return Lists.copyOrEmpty(resourceRequirements).stream()
        .filter(each -> each.type().equals(ResourceRequirement.GPU))
        .mapToInt(each -> (int) Math.ceil(Double.parseDouble(each.value())))
        .sum();
  }

  /** The memory reserved on the instance, in MiB. */
  public int reservedMemory() {
    if (memoryReservation != null && memoryReservation > 0) {
      return memoryReservation;
    }
    return memory == null ? 0 : memory;
  }
}
