package dev.ordinal.manager.placement;

import static dev.ordinal.manager.placement.DefinitionRules.require;
import static dev.ordinal.manager.placement.DefinitionRules.requireOneOf;

import dev.ordinal.manager.model.ContainerDefinition;
import dev.ordinal.manager.model.TaskDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/** The rules for containers that refer to each other: by dependsOn, links or volumesFrom. */
final class DependencyRules {
  private static final List<String> CONDITIONS = List.of("START", "COMPLETE", "SUCCESS", "HEALTHY");

  private final SortedMap<String, ContainerDefinition> containers = new TreeMap<>();

  /** The containers from which no cycle can be reached. */
  private final SortedSet<String> acyclic = new TreeSet<>();

  private DependencyRules(List<ContainerDefinition> all) {
    all.forEach(container -> containers.put(container.name(), container));
  }

  static void check(TaskDefinition definition) {
    List<ContainerDefinition> all = definition.containerDefinitions();
    DependencyRules rules = new DependencyRules(all);
    all.forEach(rules::checkReferences);
    all.forEach(container -> rules.follow(container.name(), new ArrayList<>()));
  }

  private void checkReferences(ContainerDefinition container) {
    for (String other : awaited(container)) {
      require(
          containers.containsKey(other) && !other.equals(container.name()),
          "Container '%s' refers to container '%s', which is not another one of this definition.",
          container.name(),
          other);
    }
    dependencies(container).forEach(dependency -> check(dependency, container.name()));
  }

  private void check(ContainerDefinition.Dependency dependency, String name) {
    String condition = dependency.condition();
    ContainerDefinition other = named(dependency.containerName());
    requireOneOf("dependsOn.condition of container '" + name + "'", condition, CONDITIONS);
    require(
        !condition.equals("HEALTHY") || other.healthCheck() != null,
        "Container '%s' waits in dependsOn until '%s' is HEALTHY, but that has no healthCheck.",
        name,
        other.name());
    require(
        !List.of("COMPLETE", "SUCCESS").contains(condition) || !other.isEssential(),
        "Container '%s' waits in dependsOn for %s of '%s', whose end would stop the task. Set"
            + " essential to false there.",
        name,
        condition,
        other.name());
  }

  private void follow(String name, List<String> path) {
    if (acyclic.contains(name)) {
      return;
    }
    int seen = path.indexOf(name);
    path.add(name);
    require(
        seen < 0,
        "Containers wait for each other in a cycle, by dependsOn, links or volumesFrom: %s.",
        String.join(" -> ", path.subList(Math.max(0, seen), path.size())));
    awaited(named(name)).forEach(other -> follow(other, path));
    path.removeLast();
    acyclic.add(name);
  }

  private ContainerDefinition named(String name) {
    return Objects.requireNonNull(containers.get(name));
  }

  private static List<ContainerDefinition.Dependency> dependencies(ContainerDefinition container) {
    return Objects.requireNonNullElse(container.dependsOn(), List.of());
  }

  private static List<String> awaited(ContainerDefinition container) {
    List<String> others = new ArrayList<>();
    container.links().forEach(link -> others.add(link.split(":", 2)[0]));
    container.volumesFrom().forEach(from -> others.add(from.sourceContainer()));
    dependencies(container).forEach(dependency -> others.add(dependency.containerName()));
    return others;
  }
}
