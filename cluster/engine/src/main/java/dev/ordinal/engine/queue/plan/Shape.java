package dev.ordinal.engine.queue.plan;

import com.google.common.base.Preconditions;
import dev.ordinal.manager.attempt.Overruns;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.scheduler.chain.Gang;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Rules;
import java.util.List;

/**
 * A shape holds all that decides whether work can start. If one piece of work cannot, then no other
 * of its shape can, unless that has a reservation.
 *
 * @param need of each task
 * @param rules without strategies, and with a group only if the tasks avoid that group
 * @param together how many tasks must have capacity for any to start
 * @param holdMillis for how long a task keeps its capacity at most, or {@link Overruns#NEVER}
 * @param declined the IDs of the instances that its scheduler has turned down
 */
public record Shape(
    Entitlement entitlement,
    Need need,
    Rules rules,
    int together,
    long holdMillis,
    List<String> declined) {
  public Shape {
    Preconditions.checkArgument(together > 0, "at least 1 task starts, not %s", together);
    rules = rules.with(List.of()).inGroup(rules.distinctInstance() ? rules.group() : "");
    declined = List.copyOf(declined);
  }

  public Shape(Entitlement entitlement, Need need, Rules rules, int together, long holdMillis) {
    this(entitlement, need, rules, together, holdMillis, List.of());
  }

  public Shape declining(List<String> instances) {
    return new Shape(entitlement, need, rules, together, holdMillis, instances);
  }

  public String share() {
    return entitlement.share();
  }

  /** Returns what one start takes from the cluster. */
  public Resources amount() {
    return Resources.of(need).times(together);
  }

  /** Returns whether one task fits on the instance. */
  public boolean fits(Instance instance) {
    return Planner.obstacle(instance, need, rules) == null && !declined.contains(instance.id());
  }

  /** Returns the tasks of one start. */
  public Gang gang() {
    return new Gang(need, rules, together);
  }

  public boolean hasTimeLimit() {
    return holdMillis != Overruns.NEVER;
  }

  /** Returns when a task that starts at this time will have ended. */
  public long endMillis(Moment launch) {
    return hasTimeLimit() ? launch.millis() + holdMillis : Overruns.NEVER;
  }
}
