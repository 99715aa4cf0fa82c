package dev.ordinal.batch.plan;

import dev.ordinal.batch.model.Job;
import dev.ordinal.batch.model.TaskSettings;
import dev.ordinal.manager.model.PlacementConstraint;
import dev.ordinal.manager.model.TaskDefinition;
import dev.ordinal.manager.network.Provided;
import dev.ordinal.manager.placement.Needs;
import dev.ordinal.manager.placement.PlacementRules;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.chain.Strategy;
import java.util.List;

/**
 * What the tasks of many jobs have in common for placement.
 *
 * @param definition as it is registered, and with what the sandbox of their share requires
 * @param rules without a group
 */
public record ResolvedTask(TaskDefinition definition, Need need, Rules rules) {
  public static ResolvedTask of(Job job, TaskDefinition definition) {
    TaskSettings settings = job.request().settingsOrNone();
    List<PlacementConstraint> constraints =
        mustLeaveHost(job, definition)
            ? List.of(new PlacementConstraint("memberOf", Provided.constraint(Provided.NETWORK)))
            : List.of();
    Rules rules =
        PlacementRules.of("", definition, constraints, List.of(settings.placementStrategy()));
    if (settings.strategy() == null) {
      rules = rules.with(List.of(new Strategy.SpareGpus(), rules.strategies().getFirst()));
    }
    TaskDefinition sized = definition.with(job.overrides(0, definition));
    return new ResolvedTask(
        definition,
        Needs.of(job.request().confinement().map(each -> each.applyTo(sized)).orElse(sized)),
        rules.with(settings.topologyOrAny()));
  }

  /** A team's gang has the network of its host only where the cluster has no other. */
  public static boolean mustLeaveHost(Job job, TaskDefinition definition) {
    return "host".equals(definition.networkMode())
        && job.request().confinement().filter(each -> !each.usesHost()).isPresent();
  }
}
