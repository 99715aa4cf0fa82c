package dev.ordinal.engine.planning;

import dev.ordinal.engine.work.NoPlace;
import dev.ordinal.engine.work.TaskTemplate;
import dev.ordinal.engine.work.Where;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.catalog.ReservationRows;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.NoEffect;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.manager.reservation.Reservations;
import dev.ordinal.manager.waiting.EcsWords;
import dev.ordinal.manager.waiting.Rejection;
import dev.ordinal.manager.waiting.WaitWords;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Obstacle;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Names the first check that a task fails on each instance of a cluster.
 *
 * @param reasons by instance ID; {@link #FITS} if the task fits
 * @param details by instance ID, where there is more to say, such as which attribute is missing
 */
public record PlacementExplanation(
    SortedMap<String, String> reasons, SortedMap<String, String> details) {
  public static final String FITS = "fits";
  static final String MISSING = "MISSING";

  /**
   * Explains the placement of a new task in the given state.
   *
   * @param known may differ from the stored definition
   * @param constraints in addition to those of the definition
   */
  public static PlacementExplanation of(
      Catalog seen, String cluster, TaskDefinition known, List<PlacementConstraint> constraints) {
    List<InstanceState> instances = seen.instanceStates(cluster);
    Reservations reserved = ReservationRows.in(seen, cluster);
    Rules rules = PlacementRules.of("family:" + known.family(), known, constraints, List.of());
    Need need = Needs.of(known);
    SortedMap<String, String> reasons = new TreeMap<>();
    SortedMap<String, String> details = new TreeMap<>();
    for (InstanceState state : instances) {
      Instance planned = reserved.masked(state.forPlacement());
      Obstacle obstacle = Planner.obstacle(planned, need, rules);
      reasons.put(state.id(), obstacle == null ? FITS : EcsWords.reason(obstacle));
      Optional<String> detail =
          obstacle == null
              ? NoEffect.on(state.instance(), known).map(fields -> "no effect there: " + fields)
              : detail(obstacle, planned, need, rules, Optional.of(state.instance()))
                  .or(() -> holder(reserved, state.id()));
      detail.ifPresent(text -> details.put(state.id(), text));
    }
    return new PlacementExplanation(reasons, details);
  }

  /**
   * Explains why these tasks of one request have no place. If several have the same candidates, the
   * last one counts.
   */
  public static PlacementExplanation of(Catalog seen, List<NoPlace> unplaced) {
    Map<Where, NoPlace> distinct = new LinkedHashMap<>();
    unplaced.forEach(each -> distinct.put(each.task().where(), each));
    SortedMap<String, String> reasons = new TreeMap<>();
    SortedMap<String, String> details = new TreeMap<>();
    for (NoPlace each : distinct.values()) {
      if (each.task().where() instanceof Where.On(List<String> ids)) {
        ids.forEach(id -> reasons.put(id, MISSING));
      }
      TaskTemplate template = each.task().template();
      Reservations reserved = ReservationRows.in(seen, template.cluster());
      Map<String, Obstacle> obstacles = each.obstacles();
      for (Instance instance : each.instances()) {
        Obstacle obstacle = obstacles.get(instance.id());
        reasons.put(instance.id(), obstacle == null ? FITS : EcsWords.reason(obstacle));
        if (obstacle != null) {
          detail(
                  obstacle,
                  instance,
                  each.need(),
                  template.rules(),
                  seen.instance(template.cluster(), instance.id()))
              .or(() -> holder(reserved, instance.id()))
              .ifPresent(text -> details.put(instance.id(), text));
        }
      }
    }
    return new PlacementExplanation(reasons, details);
  }

  private static Optional<String> holder(Reservations reserved, String instance) {
    return reserved.on(instance).stream()
        .findFirst()
        .map(first -> "room is reserved for " + first.owner());
  }

  /** Describes an obstacle in more detail than the one word that ECS has for it. */
  private static Optional<String> detail(
      Obstacle obstacle,
      Instance planned,
      Need need,
      Rules rules,
      Optional<ContainerInstance> stored) {
    return switch (obstacle) {
      case CPU, MEMORY -> stored.flatMap(instance -> WaitWords.tooLarge(need, instance));
      case ATTRIBUTE, GPU, PORTS ->
          Optional.of(WaitWords.clause(Rejection.of(obstacle, List.of(planned), need, rules)));
      case INACTIVE, AGENT, MEMBER_OF, DISTINCT_INSTANCE -> Optional.empty();
    };
  }

  /** Returns the number of instances for each reason. */
  public SortedMap<String, Integer> counts() {
    SortedMap<String, Integer> counts = new TreeMap<>();
    reasons.values().forEach(reason -> counts.merge(reason, 1, Integer::sum));
    return counts;
  }
}
