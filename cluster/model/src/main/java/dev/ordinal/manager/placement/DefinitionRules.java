package dev.ordinal.manager.placement;

import com.google.errorprone.annotations.FormatMethod;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The rules for task definitions. */
public final class DefinitionRules {
  private static final int CONTAINERS_MAX = 10;
  private static final int MEMORY_MIN = 4;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,255}");
  private static final Pattern VARIABLE = Pattern.compile("[^=\\x00]+");

  private final TaskDefinition definition;
  private final SortedSet<String> names = new TreeSet<>();

  private DefinitionRules(TaskDefinition definition) {
    this.definition = definition;
  }

  /** Throws {@link EcsException} for the first rule that {@code definition} breaks. */
  public static void check(TaskDefinition definition) {
    new DefinitionRules(definition).check();
  }

  private void check() {
    require(
        NAME.matcher(definition.family()).matches(),
        "A family has 1 to 255 letters, digits, hyphens and underscores, this one is '%s'.",
        definition.family());
    List<ContainerDefinition> containers = definition.containerDefinitions();
    require(!containers.isEmpty(), "A task definition has at least one container.");
    require(
        containers.size() <= CONTAINERS_MAX,
        "A task definition has at most %d containers, this one %d.",
        CONTAINERS_MAX,
        containers.size());
    containers.forEach(this::checkAlone);
    var _ = GpuRequirements.need(definition);
    NetworkRules.check(definition);
    DependencyRules.check(definition);
    VolumeRules.check(definition);
    checkMachine();
    require(
        containers.stream().anyMatch(ContainerDefinition::isEssential),
        "At least one container of a task definition is essential.");
    definition.placementConstraints().forEach(DefinitionRules::check);
    var _ = PlacementRules.of("", definition);
  }

  private void checkMachine() {
    requireOneOf("pidMode", definition.pidMode(), List.of("host", "task"));
    requireOneOf("ipcMode", definition.ipcMode(), List.of("host", "task", "none"));
    TaskDefinition.RuntimePlatform platform = definition.runtimePlatform();
    if (platform != null) {
      requireOneOf("cpuArchitecture", platform.cpuArchitecture(), List.of("X86_64", "ARM64"));
      String system = platform.operatingSystemFamily();
      require(
          system == null || system.equals("LINUX") || system.startsWith("WINDOWS_SERVER_"),
          "operatingSystemFamily is LINUX or a WINDOWS_SERVER_ family, not '%s'.",
          String.valueOf(system));
    }
  }

  private void checkAlone(ContainerDefinition container) {
    String name = container.name() == null ? "" : container.name();
    require(!name.isEmpty(), "Container.name should not be null or empty.");
    require(
        NAME.matcher(name).matches(),
        "A container's name has 1 to 255 letters, digits, hyphens and underscores, not '%s'.",
        name);
    require(names.add(name), "Two containers have the name '%s'.", name);
    require(
        container.image() != null && !container.image().isBlank(),
        "Container.image should not be null or empty.");
    checkResources(definition, container);
    ContainerRules.check(container);
    checkVariables(container.environment());
  }

  /** The rules that overrides can break. */
  public static void checkResources(TaskDefinition definition) {
    definition.containerDefinitions().forEach(each -> checkResources(definition, each));
    var _ = GpuRequirements.need(definition);
  }

  private static void checkResources(TaskDefinition definition, ContainerDefinition container) {
    String name = container.name();
    boolean isOfTask = definition.memory() != null && container.reservedMemory() == 0;
    require(
        isOfTask || container.reservedMemory() > 0,
        "Invalid setting for container '%s'. At least one of 'memory' or 'memoryReservation' must"
            + " be specified.",
        name);
    Integer memory = container.memory();
    require(
        isOfTask
            || (container.reservedMemory() >= MEMORY_MIN
                && (memory == null || memory >= MEMORY_MIN)),
        "Invalid setting for container '%s'. It needs at least %d MiB of memory.",
        name,
        MEMORY_MIN);
    Integer reservation = container.memoryReservation();
    require(
        memory == null || reservation == null || memory >= reservation,
        "Invalid setting for container '%s'. 'memory' must not be less than 'memoryReservation'.",
        name);
    require(container.cpu() >= 0, "The cpu units of container '%s' must not be negative.", name);
    ContainerRules.checkOverridable(container);
  }

  /**
   * A name with an equals sign would set another variable, as the system splits NAME=VALUE at the
   * first one.
   */
  public static void checkVariables(List<ContainerDefinition.KeyValuePair> environment) {
    for (ContainerDefinition.KeyValuePair variable : environment) {
      require(
          VARIABLE.matcher(String.valueOf(variable.name())).matches(),
          "The name of a variable has at least one letter and no '=', not '%s'.",
          String.valueOf(variable.name()));
    }
  }

  private static void check(PlacementConstraint constraint) {
    require(
        "memberOf".equals(constraint.type()),
        "constraint.type '%s' is not supported.",
        String.valueOf(constraint.type()));
    var _ = PlacementRules.query(String.valueOf(constraint.expression()));
  }

  /** Passes if there is no value. */
  static void requireOneOf(String field, @Nullable String value, List<String> allowed) {
    require(
        value == null || allowed.contains(value),
        "%s is one of %s, not '%s'.",
        field,
        String.join(", ", allowed),
        String.valueOf(value));
  }

  /** Passes if there is no value. */
  static void requireWithin(String field, @Nullable Integer value, int least, int most) {
    require(
        value == null || (value >= least && value <= most),
        "%s is %s, not %s.",
        field,
        most == Integer.MAX_VALUE ? "at least " + least : least + " to " + most,
        String.valueOf(value));
  }

  @FormatMethod
  static void require(boolean holds, String message, Object... words) {
    if (!holds) {
      throw EcsException.client(message, words);
    }
  }
}
