package dev.ordinal.manager.diagnosis;

import static dev.ordinal.manager.diagnosis.Phrases.count;

import dev.ordinal.manager.diagnosis.Diagnosis.Cause;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.Service;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.scheduler.chain.Free;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Obstacle;
import dev.ordinal.scheduler.chain.Planner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Explains why the next task of a service fits on no instance. */
record PlacementDiagnosis(Service service, TaskDefinition definition, ServiceDemand demand) {
  private static final int PORTS_NAMED_MAX = 5;

  /** Empty if the task fits on one of {@code instances}. */
  Optional<Diagnosis> on(List<Instance> instances) {
    if (instances.isEmpty()) {
      return Optional.of(
          Diagnosis.of(
              Cause.NO_INSTANCES,
              "The cluster has no container instances. Add one with 'ordinal agent'."));
    }
    SortedMap<Obstacle, List<Instance>> refusals = new TreeMap<>();
    for (Instance instance : instances) {
      Obstacle obstacle = obstacle(instance);
      if (obstacle == null) {
        return Optional.empty();
      }
      refusals.computeIfAbsent(obstacle, _ -> new ArrayList<>()).add(instance);
    }
    Obstacle main =
        Collections.min(refusals.keySet(), Comparator.comparing(PlacementDiagnosis::cause));
    List<String> sentences = new ArrayList<>(List.of("No instance can take another task."));
    refusals.forEach((obstacle, those) -> sentences.add(describe(obstacle, those)));
    return Optional.of(new Diagnosis(cause(main), sentences, null));
  }

  /** Placement checks room first, but more room would not help where a constraint fails. */
  private @Nullable Obstacle obstacle(Instance instance) {
    return demand.rules().queries().stream().allMatch(query -> query.matches(instance))
        ? Planner.obstacle(instance, demand.need(), demand.rules())
        : Obstacle.MEMBER_OF;
  }

  private static Cause cause(Obstacle obstacle) {
    return switch (obstacle) {
      case CPU, MEMORY, PORTS, GPU -> Cause.NO_ROOM;
      case ATTRIBUTE, MEMBER_OF, DISTINCT_INSTANCE -> Cause.CONSTRAINTS;
      case INACTIVE -> Cause.NO_INSTANCES;
      case AGENT -> Cause.LOST_AGENT;
    };
  }

  private String describe(Obstacle obstacle, List<Instance> those) {
    Need need = demand.need();
    String why =
        switch (obstacle) {
          case INACTIVE -> "the status is DRAINING";
          case AGENT -> "the agent is not connected";
          case ATTRIBUTE ->
              "an attribute is missing: " + String.join(", ", those.getFirst().lacks(need));
          case CPU ->
              "too little CPU is free: the task needs %d units, and at most %d are free"
                  .formatted(need.cpu(), most(those, Free::cpu));
          case MEMORY ->
              "too little memory is free: the task needs %d MiB, and at most %d MiB are free"
                  .formatted(need.memory(), most(those, Free::memory));
          case GPU ->
              "too few GPUs are free: the task needs %d, and at most %d are free"
                  .formatted(need.gpus(), most(those, Free::gpus));
          case PORTS -> "a host port is in use: " + takenPorts(those);
          case MEMBER_OF -> "a placement constraint does not hold: " + failing(those);
          case DISTINCT_INSTANCE -> "a task of the service is there already (distinctInstance)";
        };
    return "On %s, %s.".formatted(count(those.size(), "instance"), why);
  }

  private static long most(List<Instance> instances, ToLongFunction<Free> amount) {
    return instances.stream().map(Instance::free).mapToLong(amount).max().orElse(0);
  }

  private String takenPorts(List<Instance> instances) {
    return demand.need().ports().stream()
        .filter(
            port -> instances.stream().anyMatch(each -> each.free().takenPorts().contains(port)))
        .limit(PORTS_NAMED_MAX)
        .map(port -> port.number() + "/" + port.protocol().name().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining(", "));
  }

  private String failing(List<Instance> instances) {
    return Stream.concat(
            service.placementConstraints().stream(), definition.placementConstraints().stream())
        .map(PlacementConstraint::expression)
        .filter(expression -> expression != null && failsOnAny(expression, instances))
        .collect(Collectors.joining("; "));
  }

  private static boolean failsOnAny(String expression, List<Instance> instances) {
    return !instances.stream().allMatch(PlacementRules.query(expression)::matches);
  }
}
