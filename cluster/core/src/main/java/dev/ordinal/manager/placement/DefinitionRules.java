package dev.ordinal.manager.placement;

import com.google.errorprone.annotations.FormatMethod;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.ContainerDefinition.PortMapping;
import dev.ordinal.manager.model.EcsException;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** The rules for task definitions. */
public final class DefinitionRules {
  private static final int CONTAINERS_MAX = 10;
  private static final int MEMORY_MIN = 4;
  private static final int PORT_MAX = 65_535;
  private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_-]{1,255}");
  private static final Pattern VARIABLE = Pattern.compile("[^=\\x00]+");
  private static final List<String> NETWORK_MODES = List.of("bridge", "host", "none");

  private final TaskDefinition definition;
  private final SortedSet<String> names = new TreeSet<>();

  private DefinitionRules(TaskDefinition definition) {
    this.definition = definition;
  }

  /** Throws {@link EcsException} for the first rule that {@code definition} breaks. */
  public static void check(TaskDefinition definition) {
    new DefinitionRules(definition).check();
  }

  /** The attributes that an instance needs to run these containers. */
  public static List<Attribute> requiredAttributes(List<ContainerDefinition> containers) {
    SortedSet<String> names = new TreeSet<>();
    for (ContainerDefinition container : containers) {
      if (Boolean.TRUE.equals(container.privileged())) {
        names.add("com.amazonaws.ecs.capability.privileged-container");
      }
      if (container.logConfiguration() != null) {
        names.add(
            "com.amazonaws.ecs.capability.logging-driver."
                + container.logConfiguration().logDriver());
      }
    }
    return names.stream().map(name -> Attribute.of(name, null)).toList();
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
    String mode = definition.networkMode();
    require(
        mode == null || NETWORK_MODES.contains(mode),
        "The network mode is one of bridge, host and none, not %s.",
        String.valueOf(mode));
    containers.forEach(this::checkAlone);
    containers.forEach(this::checkReferences);
    require(
        containers.stream().anyMatch(ContainerDefinition::isEssential),
        "At least one container of a task definition is essential.");
    definition.placementConstraints().forEach(DefinitionRules::check);
    var _ = PlacementRules.of("", definition);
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
    container.portMappings().forEach(mapping -> check(mapping, name));
    checkVariables(container.environment());
  }

  /** The rules that overrides can break. */
  public static void checkResources(TaskDefinition definition) {
    definition.containerDefinitions().forEach(each -> checkResources(definition, each));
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

  private void check(PortMapping mapping, String name) {
    int inside = mapping.containerPort();
    int outside = mapping.hostPort();
    require(
        inside >= 1 && inside <= PORT_MAX && outside >= 0 && outside <= PORT_MAX,
        "Container '%s' maps port %d to %d: ports are numbers from 1 to 65535.",
        name,
        inside,
        outside);
    require(
        "tcp".equals(mapping.protocol()) || "udp".equals(mapping.protocol()),
        "The protocol of port %d is tcp or udp, not %s.",
        inside,
        String.valueOf(mapping.protocol()));
    require(
        !"host".equals(definition.networkMode()) || outside == 0 || outside == inside,
        "With the network mode host, port %d of container '%s' must have the same number on the"
            + " host.",
        inside,
        name);
  }

  private void checkReferences(ContainerDefinition container) {
    List<String> others = new ArrayList<>();
    container.links().forEach(link -> others.add(link.split(":", 2)[0]));
    container.volumesFrom().forEach(from -> others.add(from.sourceContainer()));
    for (String other : others) {
      require(
          names.contains(other) && !other.equals(container.name()),
          "Container '%s' refers to container '%s', which is not another one of this definition.",
          container.name(),
          other);
    }
    for (ContainerDefinition.MountPoint mount : container.mountPoints()) {
      require(
          definition.volumes().stream()
              .anyMatch(volume -> volume.name().equals(mount.sourceVolume())),
          "Unknown volume '%s'.",
          String.valueOf(mount.sourceVolume()));
    }
  }

  private static void check(PlacementConstraint constraint) {
    require(
        "memberOf".equals(constraint.type()),
        "constraint.type '%s' is not supported.",
        String.valueOf(constraint.type()));
    var _ = PlacementRules.query(String.valueOf(constraint.expression()));
  }

  @FormatMethod
  private static void require(boolean holds, String message, Object... words) {
    if (!holds) {
      throw EcsException.client(message, words);
    }
  }
}
