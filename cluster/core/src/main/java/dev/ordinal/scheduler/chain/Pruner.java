package dev.ordinal.scheduler.chain;

import java.util.Collection;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.ToLongFunction;

/**
 * Chooses instances that give up a task of a group, one after the other, each choice seeing those
 * before it, so that the remaining tasks stand as a {@link Planner} would have placed them. The
 * rules are those of the ECS developer guide, "Amazon ECS task placement": the fullest part of a
 * spread gives up first, and of packed instances the one that has most left. All schedulers choose
 * alike.
 */
public final class Pruner {
  private final SortedMap<String, Instance> instances = new TreeMap<>();
  private final List<Strategy> strategies;
  private final Need need;

  /** How many tasks of the group stay so far, by instance. */
  private final SortedMap<String, Long> staying = new TreeMap<>();

  /** How many have been given up, likewise. */
  private final SortedMap<String, Long> givenUp = new TreeMap<>();

  /**
   * @param need of each task of the group
   * @param tasks the instance of each of them; all of these are among {@code instances}
   */
  public Pruner(
      Collection<Instance> instances,
      List<Strategy> strategies,
      Need need,
      Collection<String> tasks) {
    instances.forEach(instance -> this.instances.put(instance.id(), instance));
    this.strategies = List.copyOf(strategies);
    this.need = need;
    tasks.forEach(instance -> staying.merge(instance, 1L, Long::sum));
  }

  /** Chooses the one of {@code candidates} that gives up a task. Each of them still has one. */
  public String next(SortedSet<String> candidates) {
    List<Instance> left =
        instances.values().stream().filter(each -> candidates.contains(each.id())).toList();
    for (Strategy strategy : strategies) {
      left = fullest(left, strategy);
    }
    String chosen = left.getFirst().id();
    staying.merge(chosen, -1L, Long::sum);
    givenUp.merge(chosen, 1L, Long::sum);
    return chosen;
  }

  private List<Instance> fullest(List<Instance> candidates, Strategy strategy) {
    return switch (strategy) {
      case Strategy.SpreadOverInstances() -> most(candidates, this::stayingOn);
      case Strategy.SpreadOverAttribute(String name) ->
          fullestPart(candidates, instance -> String.valueOf(instance.attribute(name)));
      case Strategy.Binpack(Strategy.Amount amount) ->
          most(candidates, instance -> left(instance, amount));
      case Strategy.AnyOfThem() -> candidates;
    };
  }

  private List<Instance> fullestPart(List<Instance> candidates, Function<Instance, String> part) {
    SortedMap<String, Long> tasks = new TreeMap<>();
    for (Instance instance : instances.values()) {
      tasks.merge(part.apply(instance), stayingOn(instance), Long::sum);
    }
    return most(candidates, instance -> tasks.getOrDefault(part.apply(instance), 0L));
  }

  private static List<Instance> most(List<Instance> instances, ToLongFunction<Instance> measure) {
    return Planner.least(instances, each -> -measure.applyAsLong(each));
  }

  private long stayingOn(Instance instance) {
    return staying.getOrDefault(instance.id(), 0L);
  }

  private long left(Instance instance, Strategy.Amount amount) {
    long tasks = givenUp.getOrDefault(instance.id(), 0L);
    return switch (amount) {
      case CPU -> instance.free().cpu() + tasks * need.cpu();
      case MEMORY -> instance.free().memory() + tasks * need.memory();
    };
  }
}
