package dev.ordinal.replay.source;

import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.Realm;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.replay.trace.Demand;
import dev.ordinal.scheduler.chain.Need;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Computes what tasks need, from the task definitions seen so far. */
final class Demands {
  /** By {@code FAMILY:REVISION}. */
  private final Map<String, TaskDefinition> definitions = new HashMap<>();

  private final Map<String, NavigableMap<Integer, TaskDefinition>> active = new HashMap<>();

  void define(TaskDefinition definition) {
    definitions.put(definition.family() + ":" + definition.revision(), definition);
    active
        .computeIfAbsent(definition.family(), _ -> new TreeMap<>())
        .compute(definition.revision(), (_, _) -> definition.isActive() ? definition : null);
  }

  /**
   * Takes a family, a revision or an ARN. Throws {@link IllegalArgumentException} if it is unknown.
   */
  TaskDefinition definition(String text) {
    String name = Realm.name(Realm.Kind.TASK_DEFINITION, text);
    return Optional.ofNullable(definitions.get(name))
        .or(() ->
            Optional.ofNullable(active.get(name))
                .map(NavigableMap::lastEntry)
                .map(Map.Entry::getValue))
        .orElseThrow(() -> new IllegalArgumentException("there is no task definition " + name));
  }

  Demand of(Task task, List<PlacementConstraint> more) {
    TaskDefinition definition = definition(task.taskDefinitionArn());
    return of(Needs.of(task, definition), definition, more);
  }

  static Demand of(Need need, TaskDefinition definition, List<PlacementConstraint> more) {
    List<String> expressions =
        Stream.concat(definition.placementConstraints().stream(), more.stream())
            .flatMap(each -> Stream.ofNullable(each.expression()))
            .toList();
    return new Demand(need.cpu(), need.memory(), need.gpu(), need.ports(), expressions);
  }
}
