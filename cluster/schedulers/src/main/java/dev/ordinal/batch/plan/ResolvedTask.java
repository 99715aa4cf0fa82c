package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import java.util.List;

/**
 * What the tasks of many jobs have in common for placement.
 *
 * @param definition as it is registered
 * @param rules without a group
 */
public record ResolvedTask(TaskDefinition definition, Need need, Rules rules) {
  public static ResolvedTask of(Job job, TaskDefinition definition) {
    TaskSettings settings = job.request().settingsOrNone();
    Rules rules =
        PlacementRules.of("", definition, List.of(), List.of(settings.placementStrategy()));
    if (settings.strategy() == null) {
      rules = rules.with(List.of(new Strategy.SpareGpus(), rules.strategies().getFirst()));
    }
    TaskDefinition sized = definition.with(job.overrides(0, definition));
    return new ResolvedTask(
        definition,
        Needs.of(job.request().confinement().map(each -> each.applyTo(sized)).orElse(sized)),
        rules.with(settings.topologyOrAny()));
  }
}
