package dev.ordinal.scheduler.chain;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.ToLongFunction;

/** The rules of placement without any index: each strategy filters what the one before has left. */
record PlainPlanner(Collection<Instance> instances, Need need, Rules rules) {
  List<Instance> fitting() {
    return instances.stream().filter(each -> Planner.obstacle(each, need, rules) == null).toList();
  }

  /** The instances that a planner may choose, if it must not choose those with these IDs. */
  List<Instance> best(List<String> excluded) {
    List<Instance> left = fitting().stream().filter(each -> !excluded.contains(each.id())).toList();
    for (Strategy strategy : rules.strategies()) {
      switch (strategy) {
        case Strategy.AnyOfThem() -> {
          return left;
        }
        case Strategy.ByNumber _, Strategy.LeastLoaded _ ->
            throw new IllegalArgumentException("PlacementByNumbersTest checks " + strategy);
        case Strategy.Packing _ -> {
          return left; // PackingTest checks which of them it takes.
        }
        case Strategy.SpareGpus() -> left = least(left, each -> each.free().gpuMilli() > 0 ? 1 : 0);
        case Strategy.SpreadOverInstances() -> left = least(left, this::tasks);
        case Strategy.SpreadOverAttribute(String name) -> left = emptiestPart(left, name);
        case Strategy.Binpack(Strategy.Amount amount) ->
            left =
                least(
                    left,
                    each ->
                        amount == Strategy.Amount.CPU ? each.free().cpu() : each.free().memory());
      }
    }
    return left;
  }

  private List<Instance> emptiestPart(List<Instance> left, String name) {
    List<Instance> parted = left.stream().filter(each -> each.attribute(name) != null).toList();
    return parted.isEmpty() ? left : least(parted, one -> tasksInPartOf(one, name));
  }

  private long tasksInPartOf(Instance one, String name) {
    return instances.stream()
        .filter(each -> Objects.equals(each.attribute(name), one.attribute(name)))
        .mapToLong(this::tasks)
        .sum();
  }

  private long tasks(Instance instance) {
    return instance.groups().getOrDefault(rules.group(), 0);
  }

  private static List<Instance> least(List<Instance> left, ToLongFunction<Instance> measure) {
    long least = left.stream().mapToLong(measure).min().orElse(0);
    return left.stream().filter(each -> measure.applyAsLong(each) == least).toList();
  }
}
