package dev.ordinal.manager.protocol;

import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.RestartPolicy;
import dev.ordinal.manager.model.HealthStatus;
import dev.ordinal.manager.model.Kept;
import dev.ordinal.manager.model.Sandbox;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.model.TaskStatus;
import dev.ordinal.manager.network.Provisions;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Tasks that an agent should run or stop.
 *
 * @param seqNum ascending; a new task waits for those that an earlier payload stops
 * @param generatedAt milliseconds since 1970
 * @param ordinalTokens null: it has none. A payload without tasks renews them
 */
public record PayloadMessage(
    String clusterArn,
    String containerInstanceArn,
    String messageId,
    long seqNum,
    long generatedAt,
    List<OfTask> tasks,
    @Nullable OfTokens ordinalTokens) {
  public static final String TYPE = "PayloadMessage";

  /**
   * The tokens of tasks that have a role, and where these can be used.
   *
   * @param byTask by the task's ARN
   * @param store the addresses of the replicas
   * @param authorities those of the store and the managers, as PEM; empty: none is named
   */
  public record OfTokens(SortedMap<String, String> byTask, List<String> store, String authorities) {
    @Override
    public String toString() {
      return "tokens of " + byTask.keySet();
    }
  }

  /**
   * One task. Its two statuses and the results of its checks change.
   *
   * @param cpu cores for all containers together; null: no limit
   * @param memory MiB for all containers together; null: no limit
   * @param networkMode null: {@code bridge}
   * @param associations the GPUs of its containers
   * @param lastStatus as the manager knows it; only Ordinal's agent reads it
   * @param ordinalLaunch only Ordinal's agent reads it
   */
  public record OfTask(
      String arn,
      String family,
      String version,
      TaskStatus desiredStatus,
      String overrides,
      List<OfVolume> volumes,
      List<OfContainer> containers,
      @Nullable Double cpu,
      @Nullable Integer memory,
      @Nullable String networkMode,
      @Nullable String pidMode,
      @Nullable String ipcMode,
      List<Association> associations,
      @Nullable TaskStatus lastStatus,
      @Nullable OfLaunch ordinalLaunch) {
    public OfTask {
      associations = associations == null ? List.of() : List.copyOf(associations);
    }

    public Provisions provisions() {
      return Optional.ofNullable(ordinalLaunch).map(OfLaunch::provisions).orElse(Provisions.NONE);
    }

    /** Those of its containers that are checked from outside. */
    public List<OfChecks> checks() {
      return Optional.ofNullable(ordinalLaunch).map(OfLaunch::checks).orElse(List.of());
    }

    /** The name of its role. */
    public Optional<String> role() {
      return Optional.ofNullable(ordinalLaunch).map(OfLaunch::role);
    }

    public Optional<Sandbox> sandbox() {
      return Optional.ofNullable(ordinalLaunch).map(OfLaunch::sandbox);
    }

    /** The IDs of the GPUs that the container of this name may use. */
    public List<String> gpuIds(String container) {
      return associations.stream()
          .filter(each -> each.type().equals(Association.GPU))
          .filter(each -> each.containers().contains(container))
          .map(Association::name)
          .toList();
    }
  }

  /**
   * Where and for whom a task was launched.
   *
   * @param cluster its name
   * @param provisions null: it gets none
   * @param serviceName null: the task belongs to no service
   * @param lostAfterSeconds see {@code TaskLimits}; null: the task runs on while its agent is cut
   *     off
   * @param daemon true: a shutdown stops it after the other tasks; null otherwise
   * @param checks null: no container is checked from outside
   * @param needsFreshImages true: a cached image does not make up for a failed pull; null otherwise
   * @param role the name of the role whose tokens it gets; null: it has none
   * @param sandbox the one whose settings its containers have; null: none
   */
  public record OfLaunch(
      String cluster,
      @Nullable String serviceName,
      String launchType,
      @Nullable String availabilityZone,
      boolean enableExecuteCommand,
      @Nullable Long lostAfterSeconds,
      @Nullable Provisions provisions,
      @Nullable Boolean daemon,
      @Nullable List<OfChecks> checks,
      @Nullable Boolean needsFreshImages,
      @Nullable String role,
      @Nullable Sandbox sandbox) {}

  /**
   * The checks from outside of one container, with what an earlier agent has reported of them.
   *
   * @param checks the texts of {@code ServerCheck}s
   */
  public record OfChecks(
      String container, List<String> checks, HealthStatus health, @Nullable String notes) {}

  /** A device, by its ID, and the containers that use it. */
  public record Association(String name, String type, List<String> containers) {
    public static final String GPU = "gpu";
  }

  /**
   * One volume.
   *
   * @param type {@code host}, {@code docker} or {@code efs}: which of the others is set
   */
  public record OfVolume(
      String name,
      @Nullable String type,
      TaskDefinition.Volume.@Nullable Host host,
      TaskDefinition.Volume.@Nullable DockerVolume dockerVolumeConfiguration,
      TaskDefinition.Volume.@Nullable EfsVolume efsVolumeConfiguration) {}

  /**
   * One container. Its health check is {@code Healthcheck} in {@code dockerConfig.config}.
   *
   * @param portMappings in the network mode {@code awsvpc}, every {@code hostPort} is 0
   * @param overrides JSON as a string
   * @param startTimeout seconds that other containers wait for this one to meet their condition
   * @param stopTimeout seconds between SIGTERM and SIGKILL
   * @param healthCheckType {@code docker} if it has a health check
   */
  public record OfContainer(
      String name,
      String image,
      int cpu,
      int memory,
      boolean essential,
      @Nullable List<String> entryPoint,
      @Nullable List<String> command,
      SortedMap<String, String> environment,
      List<String> links,
      List<ContainerDefinition.PortMapping> portMappings,
      List<ContainerDefinition.MountPoint> mountPoints,
      List<ContainerDefinition.VolumeFrom> volumesFrom,
      String overrides,
      DockerConfig dockerConfig,
      @Nullable String containerArn,
      List<ContainerDefinition.Dependency> dependsOn,
      @Nullable Integer startTimeout,
      @Nullable Integer stopTimeout,
      @Nullable RestartPolicy restartPolicy,
      @Nullable String healthCheckType,
      @Nullable Kept firelensConfiguration,
      @Nullable RegistryAuthentication registryAuthentication) {
    public OfContainer {
      dependsOn = dependsOn == null ? List.of() : List.copyOf(dependsOn);
    }

    /** Returns the same with one more variable, unless it has one of that name. */
    public OfContainer withVariable(String variable, String value) {
      SortedMap<String, String> variables = new TreeMap<>(environment);
      variables.putIfAbsent(variable, value);
      return new OfContainer(
          name,
          image,
          cpu,
          memory,
          essential,
          entryPoint,
          command,
          variables,
          links,
          portMappings,
          mountPoints,
          volumesFrom,
          overrides,
          dockerConfig,
          containerArn,
          dependsOn,
          startTimeout,
          stopTimeout,
          restartPolicy,
          healthCheckType,
          firelensConfiguration,
          registryAuthentication);
    }

    /** Leaves out the environment and the log options, which may hold secrets. */
    @Override
    public String toString() {
      return "container " + name;
    }
  }

  /** The credentials for the registry of an image. Only Ordinal's agent reads this form. */
  public record RegistryAuthentication(String username, String password) {
    @Override
    public String toString() {
      return "credentials of a registry";
    }
  }

  /** Objects of the Docker API, as JSON strings. */
  public record DockerConfig(String version, String config, String hostConfig) {}
}
