package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import dev.ordinal.scheduler.chain.Topology;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What the tasks of many jobs have in common for placement.
 *
 * @param definition as it is registered
 * @param rules without a group
 */
public record Shape(TaskDefinition definition, Need need, Rules rules) {
  /**
   * Tasks with equal demands fit on the same instances.
   *
   * @param avoided the group whose running tasks they avoid; null: none
   */
  record Demands(
      Need need,
      List<PlacementConstraint> constraints,
      Topology topology,
      @Nullable String avoided) {}

  public static Shape of(Job job, TaskDefinition definition) {
    TaskSettings settings = job.request().settingsOrNone();
    Rules rules =
        PlacementRules.of("", definition, List.of(), List.of(settings.placementStrategy()));
    if (settings.strategy() == null) {
      rules = rules.with(List.of(new Strategy.SpareGpus(), rules.strategies().getFirst()));
    }
    return new Shape(
        definition,
        Needs.of(definition.with(job.overrides(0, definition))),
        rules.with(settings.topologyOrAny()));
  }

  boolean fits(Instance instance) {
    return Planner.obstacle(instance, need, rules) == null;
  }
}
