package dev.ordinal.engine.work;

import dev.ordinal.manager.waiting.WaitReason;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Need;
import dev.ordinal.scheduler.chain.Obstacle;
import dev.ordinal.scheduler.chain.Planner;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Says why a task has no place. The instances are examined only on request, so a long queue of
 * tasks that do not fit is cheap.
 *
 * @param instances the candidates as the planner saw them; the list is immutable, and is not copied
 * @param refusal the pause, ceiling, rival or topology that refuses its whole item; null: there is
 *     none
 */
public record NoPlace(
    NewTask task, Need need, List<Instance> instances, @Nullable WaitReason refusal) {
  /** Says that no instance suits the task. */
  public NoPlace(NewTask task, Need need, List<Instance> instances) {
    this(task, need, instances, null);
  }

  /** Returns whether the task would fit, but other work is about to take the capacity. */
  public boolean isBehindRival() {
    return refusal instanceof WaitReason.Behind;
  }

  /** Returns the obstacles by instance ID. An instance that the scheduler declined has none. */
  public SortedMap<String, Obstacle> obstacles() {
    SortedMap<String, Obstacle> obstacles = new TreeMap<>();
    for (Instance instance : instances) {
      Obstacle obstacle = Planner.obstacle(instance, need, task.template().rules());
      if (obstacle != null) {
        obstacles.put(instance.id(), obstacle);
      }
    }
    return obstacles;
  }

  /** Returns the summary that is stored and shown. */
  public WaitReason.NoPlace reason() {
    return WaitReason.NoPlace.of(instances, need, task.template().rules());
  }
}
