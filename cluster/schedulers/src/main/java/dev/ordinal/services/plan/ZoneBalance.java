package dev.ordinal.services.plan;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.placement.ServiceDemand;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.Planner;
import dev.ordinal.scheduler.chain.Strategy;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Moves the tasks of a service from its fullest zone to one that has at least two fewer. A move
 * starts one more task. When that is healthy, the service scales in, which takes from the fullest
 * zone.
 */
public record ZoneBalance(ServiceDemand demand, Situation situation) {
  private static final String ZONE = "ecs.availability-zone";

  /** Returns the instance that should get one task more than these, which must be healthy. */
  Optional<String> destination(List<Task> tasks) {
    if (!tasks.stream()
        .allMatch(task -> situation.isReached(task) && situation.health().isHealthy(task))) {
      return Optional.empty();
    }
    Multiset<String> zones = zones(tasks);
    Predicate<Instance> isShort = isShort(tasks);
    return situation.instances().values().stream()
        .filter(isShort)
        .filter(each -> Planner.obstacle(each, demand.need(), demand.rules()) == null)
        .min(
            Comparator.comparingInt((Instance each) -> zones.count(zone(each)))
                .thenComparingInt(each -> each.groups().getOrDefault(demand.rules().group(), 0)))
        .map(Instance::id);
  }

  /** Whether a zone has too few of the running tasks, whether it has capacity or not. */
  public boolean isUneven(List<Task> tasks) {
    return situation.instances().values().stream()
        .filter(each -> each.takesTasks() && each.isAgentConnected())
        .anyMatch(
            isShort(
                tasks.stream()
                    .filter(task -> task.isRunning() && situation.isHome(task))
                    .toList()));
  }

  /** Whether one of these tasks is the new one of a move, and is not healthy yet. */
  boolean isMoving(List<Task> tasks) {
    Health health = situation.health();
    List<Task> starting = tasks.stream().filter(task -> !health.isHealthy(task)).toList();
    return starting.size() == 1
        && situation.isReached(starting.getFirst())
        && isShort(tasks.stream().filter(health::isHealthy).toList())
            .test(situation.instance(starting.getFirst()));
  }

  /** With another first strategy, or several providers, the service would not scale in by zone. */
  private Predicate<Instance> isShort(List<Task> tasks) {
    boolean spreads =
        demand.rules().strategies().indexOf(new Strategy.SpreadOverAttribute(ZONE)) == 0
            && !demand.isDivided();
    Multiset<String> zones = zones(tasks);
    int fullest =
        tasks.stream()
            .filter(task -> !situation.isProtected(task))
            .mapToInt(task -> zones.count(zone(situation.instance(task))))
            .max()
            .orElse(0);
    return instance ->
        spreads && !zone(instance).isEmpty() && zones.count(zone(instance)) + 2 <= fullest;
  }

  private Multiset<String> zones(List<Task> tasks) {
    return HashMultiset.create(tasks.stream().map(task -> zone(situation.instance(task))).toList());
  }

  private static String zone(Instance instance) {
    return Objects.requireNonNullElse(instance.attribute(ZONE), "");
  }
}
