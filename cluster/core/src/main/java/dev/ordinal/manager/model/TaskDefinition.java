package dev.ordinal.manager.model;

import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A revision of a task definition. Only its status ever changes.
 *
 * @param cpu units for the whole task, 1,024 a core; null: those of its containers
 * @param memory MiB for the whole task, likewise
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
    @Nullable List<String> requiresCompatibilities) {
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
   * A volume that containers share; without {@code host.sourcePath} it is deleted with the task.
   */
  public record Volume(String name, @Nullable Host host) {
    public Volume {
      Objects.requireNonNull(name, "name");
    }

    /** The volume's folder on the instance. */
    public record Host(@Nullable String sourcePath) {}
  }

  public boolean isActive() {
    return status == Status.ACTIVE;
  }

  /** {@code FAMILY:REVISION}. */
  public String name() {
    return family + ":" + revision;
  }

  public TaskDefinition with(Status other) {
    return with(other, containerDefinitions, cpu, memory);
  }

  /** The same with the resources that {@code overrides} give its containers. */
  public TaskDefinition with(Task.Overrides overrides) {
    return with(
        status,
        containerDefinitions.stream()
            .map(container ->
                overrides.containerOverrides().stream()
                    .filter(each -> container.name().equals(each.name()))
                    .reduce(container, ContainerDefinition::with, (_, last) -> last))
            .toList(),
        overrides.cpu() == null ? cpu : overrides.cpu(),
        overrides.memory() == null ? memory : overrides.memory());
  }

  private TaskDefinition with(
      Status status,
      List<ContainerDefinition> containers,
      @Nullable String cpu,
      @Nullable String memory) {
    return new TaskDefinition(
        taskDefinitionArn,
        family,
        revision,
        status,
        taskRoleArn,
        networkMode,
        containers,
        volumes,
        placementConstraints,
        requiresAttributes,
        cpu,
        memory,
        executionRoleArn,
        requiresCompatibilities);
  }
}
