package dev.ordinal.manager.model;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A revision of a task definition. Only its status and the times of that ever change.
 *
 * @param cpu units for the whole task, 1,024 a core; null: those of its containers
 * @param memory MiB for the whole task, likewise
 * @param inferenceAccelerators null or empty, as it was sent; requests with any are refused
 * @param registeredAt null if an older version registered it
 * @param deleteRequestedAt if set, it is inactive, and is removed once nothing uses it
 */
public record TaskDefinition(
    String taskDefinitionArn,
    String family,
    int revision,
    Status status,
    @Nullable String taskRoleArn,
    @Nullable String networkMode,
    List<ContainerDefinition> containerDefinitions,
    List<Volume> volumes,
    List<PlacementConstraint> placementConstraints,
    List<Attribute> requiresAttributes,
    @Nullable String cpu,
    @Nullable String memory,
    @Nullable String executionRoleArn,
    @Nullable List<String> requiresCompatibilities,
    @Nullable String pidMode,
    @Nullable String ipcMode,
    @Nullable RuntimePlatform runtimePlatform,
    @Nullable Kept ephemeralStorage,
    @Nullable Boolean enableFaultInjection,
    @Nullable Kept inferenceAccelerators,
    @Nullable Moment registeredAt,
    @Nullable Moment deregisteredAt,
    @Nullable Moment deleteRequestedAt) {
  private static final Pattern SIZE =
      Pattern.compile(
          "(\\d{1,10})|(\\d{1,9}(?:\\.\\d{1,9})?|\\.\\d{1,9})\\s*(?:vCPU|GB)",
          Pattern.CASE_INSENSITIVE);

  private static final BigDecimal LARGE = BigDecimal.valueOf(1_024);

  public TaskDefinition {
    cpu = size("cpu", cpu);
    memory = size("memory", memory);
    requiresCompatibilities =
        requiresCompatibilities == null ? null : List.copyOf(requiresCompatibilities);
    containerDefinitions = Lists.copyOrEmpty(containerDefinitions);
    volumes = Lists.copyOrEmpty(volumes);
    placementConstraints = Lists.copyOrEmpty(placementConstraints);
    requiresAttributes = Lists.copyOrEmpty(requiresAttributes);
  }

  /** {@code 512} and {@code 0.5 GB} are the same, and so are {@code 256} and {@code .25 vCPU}. */
  private static @Nullable String size(String name, @Nullable String text) {
    if (text == null || text.isBlank()) {
      return null;
    }
    Matcher size = SIZE.matcher(text.strip());
    long units = 0;
    if (size.matches()) {
      String large = size.group(2);
      units =
          large == null
              ? Long.parseLong(size.group(1))
              : new BigDecimal(large).multiply(LARGE).longValue();
    }
    if (units < 1 || units > Integer.MAX_VALUE) {
      throw EcsException.client(
          "Invalid '%s' setting for task: '%s'. It is a number such as 512, or 0.5 %s.",
          name, text, name.equals("cpu") ? "vCPU" : "GB");
    }
    return Long.toString(units);
  }

  /** Whether new tasks can use it. */
  public enum Status {
    ACTIVE,
    /** Existing tasks continue, and services can still scale. */
    INACTIVE
  }

  /**
   * A volume that containers share. It lasts if it has a {@code host.sourcePath}, the scope {@code
   * shared} or a file system; otherwise it is deleted with the task.
   */
  public record Volume(
      String name,
      @Nullable Host host,
      @Nullable DockerVolume dockerVolumeConfiguration,
      @Nullable EfsVolume efsVolumeConfiguration,
      @Nullable Boolean configuredAtLaunch) {
    public Volume {
      Objects.requireNonNull(name, "name");
    }

    public Volume(String name, @Nullable Host host) {
      this(name, host, null, null, null);
    }

    /** The volume's folder on the instance. */
    public record Host(@Nullable String sourcePath) {}

    /**
     * A volume of Docker. What is missing gets the default of ECS.
     *
     * @param scope {@code task}, or {@code shared}: it has the volume's name and lasts
     * @param autoprovision whether a shared volume is created if it does not exist
     */
    public record DockerVolume(
        String scope,
        @Nullable Boolean autoprovision,
        String driver,
        @Nullable SortedMap<String, String> driverOpts,
        @Nullable SortedMap<String, String> labels) {
      public DockerVolume {
        scope = scope == null || scope.isEmpty() ? "task" : scope;
        driver = driver == null || driver.isEmpty() ? "local" : driver;
      }

      public boolean isShared() {
        return scope.equals("shared");
      }
    }

    /** A folder of a file system of EFS; for Ordinal's agent, of a lasting volume of that name. */
    public record EfsVolume(
        String fileSystemId,
        @Nullable String rootDirectory,
        @Nullable String transitEncryption,
        @Nullable Integer transitEncryptionPort,
        @Nullable EfsAccess authorizationConfig) {
      public EfsVolume {
        Objects.requireNonNull(fileSystemId, "fileSystemId");
      }

      /**
       * The folder within the file system, as a relative path; empty for its root. An access point
       * is a folder of its own.
       */
      public String folder() {
        String point = authorizationConfig == null ? null : authorizationConfig.accessPointId();
        if (point != null && !point.isEmpty()) {
          return point;
        }
        return Stream.of(Objects.requireNonNullElse(rootDirectory, "").split("/"))
            .filter(part -> !part.isEmpty() && !part.equals("."))
            .collect(Collectors.joining("/"));
      }
    }

    /** How a task gets access to a file system of EFS. */
    public record EfsAccess(@Nullable String accessPointId, @Nullable String iam) {}
  }

  /** The machines that the images are built for, such as {@code ARM64} and {@code LINUX}. */
  public record RuntimePlatform(
      @Nullable String cpuArchitecture, @Nullable String operatingSystemFamily) {}

  /** Whether the containers of a task share one network namespace. */
  public boolean isAwsvpc() {
    return "awsvpc".equals(networkMode);
  }

  public boolean isActive() {
    return status == Status.ACTIVE;
  }

  /** {@code FAMILY:REVISION}. */
  public String name() {
    return family + ":" + revision;
  }

  /** The part that changes. */
  private record Life(
      Status status, @Nullable Moment deregisteredAt, @Nullable Moment deleteRequestedAt) {}

  /** The same, inactive since {@code now} unless it was before. */
  public TaskDefinition deregistered(Moment now) {
    return isActive() ? with(new Life(Status.INACTIVE, now, null)) : this;
  }

  /** The same, to be deleted since {@code now} unless it was before. */
  public TaskDefinition toDelete(Moment now) {
    return deleteRequestedAt == null ? with(new Life(status, deregisteredAt, now)) : this;
  }

  private TaskDefinition with(Life life) {
    return with(life, containerDefinitions, new Size(cpu, memory), requiresAttributes, taskRoleArn);
  }

  private Life life() {
    return new Life(status, deregisteredAt, deleteRequestedAt);
  }

  private record Size(@Nullable String cpu, @Nullable String memory) {}

  /** The same with a size for the whole task, and further required attributes. */
  TaskDefinition limitedTo(long newCpu, long newMemory, List<String> attributes) {
    return with(
        life(),
        containerDefinitions,
        new Size(Long.toString(newCpu), Long.toString(newMemory)),
        requiredAnd(attributes),
        taskRoleArn);
  }

  /** The same with further required attributes. */
  TaskDefinition requiring(List<String> attributes) {
    return with(
        life(), containerDefinitions, new Size(cpu, memory), requiredAnd(attributes), taskRoleArn);
  }

  private List<Attribute> requiredAnd(List<String> attributes) {
    return Stream.concat(
            requiresAttributes.stream(), attributes.stream().map(name -> Attribute.of(name, null)))
        .distinct()
        .toList();
  }

  TaskDefinition withRole(@Nullable String role) {
    return with(life(), containerDefinitions, new Size(cpu, memory), requiresAttributes, role);
  }

  /** The same with the resources that {@code overrides} give its containers. */
  public TaskDefinition with(Task.Overrides overrides) {
    return with(
        life(),
        containerDefinitions.stream()
            .map(container ->
                overrides.containerOverrides().stream()
                    .filter(each -> container.name().equals(each.name()))
                    .reduce(container, ContainerDefinition::with, (_, last) -> last))
            .toList(),
        new Size(
            overrides.cpu() == null ? cpu : overrides.cpu(),
            overrides.memory() == null ? memory : overrides.memory()),
        requiresAttributes,
        taskRoleArn);
  }

  private TaskDefinition with(
      Life life,
      List<ContainerDefinition> containers,
      Size size,
      List<Attribute> required,
      @Nullable String role) {
    return new TaskDefinition(
        taskDefinitionArn,
        family,
        revision,
        life.status(),
        role,
        networkMode,
        containers,
        volumes,
        placementConstraints,
        required,
        size.cpu(),
        size.memory(),
        executionRoleArn,
        requiresCompatibilities,
        pidMode,
        ipcMode,
        runtimePlatform,
        ephemeralStorage,
        enableFaultInjection,
        inferenceAccelerators,
        registeredAt,
        life.deregisteredAt(),
        life.deleteRequestedAt());
  }
}
