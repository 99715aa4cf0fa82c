package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Job;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.PlacementStrategy;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.List;

/**
 * What the tasks of many jobs have in common for placement.
 *
 * @param definition as it is registered
 * @param rules without a group
 */
public record Shape(TaskDefinition definition, Need need, Rules rules) {
  /** Tasks with equal demands fit on the same instances. */
  record Demands(Need need, List<PlacementConstraint> constraints) {}

  public static Shape of(Job job, TaskDefinition definition) {
    PlacementStrategy strategy = job.wish().settingsOrNone().placementStrategy();
    return new Shape(
        definition,
        Needs.of(definition.with(job.overrides(0, definition))),
        PlacementRules.of("", definition, List.of(), List.of(strategy)));
  }

  Demands demands() {
    return new Demands(need, definition.placementConstraints());
  }

  boolean fits(Instance instance) {
    return Planner.obstacle(instance, need, rules) == null;
  }
}
