package dev.ordinal.scheduler.chain;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.pcollections.TreePMap;

/**
 * Scores instances by a chain of strategies. A score has one number for each strategy. The chain
 * prefers the instances whose scores are lowest in lexicographic order.
 */
final class Scoring {
  private final List<Strategy> strategies;
  private final String group;

  /** The tasks of the group in each part, including those on full instances. */
  private final TreePMap<Part, Long> tasks;

  /** The tasks of the group that do not count, by instance. */
  private final Map<String, Integer> leaving;

  private Scoring(
      List<Strategy> strategies,
      String group,
      TreePMap<Part, Long> tasks,
      Map<String, Integer> leaving) {
    this.leaving = leaving;
    this.strategies = strategies;
    this.group = group;
    this.tasks = tasks;
  }

  /** The instances that share a value of the attribute over which a strategy spreads. */
  record Part(int strategy, String value) implements Comparable<Part> {
    @Override
    public int compareTo(Part other) {
      return strategy != other.strategy
          ? Integer.compare(strategy, other.strategy)
          : value.compareTo(other.value);
    }
  }

  static Scoring of(Fleet fleet, Rules rules) {
    return of(fleet, rules, Collections.emptyMap());
  }

  static Scoring of(Fleet fleet, Rules rules, Map<String, Integer> leaving) {
    Scoring scoring = new Scoring(deciding(rules), rules.group(), TreePMap.empty(), leaving);
    if (scoring.strategies.stream().anyMatch(Strategy.SpreadOverAttribute.class::isInstance)) {
      for (Instance host : fleet.hosting(rules.group())) {
        scoring = scoring.counting(host, 1);
      }
    }
    return scoring;
  }

  /** The strategies before the first that chooses one instance. */
  static List<Strategy> deciding(Rules rules) {
    List<Strategy> all = rules.strategies();
    for (int index = 0; index < all.size(); index++) {
      if (all.get(index) instanceof Strategy.AnyOfThem
          || all.get(index) instanceof Strategy.Packing) {
        return all.subList(0, index);
      }
    }
    return all;
  }

  /** The strategy that chooses among the instances with the lowest score. */
  static Strategy last(Rules rules) {
    int index = deciding(rules).size();
    return index < rules.strategies().size()
        ? rules.strategies().get(index)
        : new Strategy.AnyOfThem();
  }

  /** Adds the tasks of {@code instance} to its parts ({@code sign} 1), or subtracts them (-1). */
  Scoring counting(Instance instance, int sign) {
    long more = (long) sign * staying(instance);
    if (more == 0) {
      return this;
    }
    TreePMap<Part, Long> counted = tasks;
    for (Part part : parts(instance)) {
      long sum = counted.getOrDefault(part, 0L) + more;
      counted = sum == 0 ? counted.minus(part) : counted.plus(part, sum);
    }
    return new Scoring(strategies, group, counted, leaving);
  }

  private int staying(Instance instance) {
    return Math.max(0, instance.tasksOf(group) - leaving.getOrDefault(instance.id(), 0));
  }

  List<Part> parts(Instance instance) {
    List<Part> parts = new ArrayList<>(1);
    for (int index = 0; index < strategies.size(); index++) {
      if (strategies.get(index) instanceof Strategy.SpreadOverAttribute(String name)) {
        String value = instance.attribute(name);
        if (value != null) {
          parts.add(new Part(index, value));
        }
      }
    }
    return parts;
  }

  /**
   * The score without the tasks of the instance's parts. It does not depend on other instances, and
   * it orders instances with the same parts as {@link #score} does.
   */
  long[] ownScore(Instance instance) {
    long[] score = new long[strategies.size()];
    for (int index = 0; index < score.length; index++) {
      score[index] =
          switch (strategies.get(index)) {
            case Strategy.SpreadOverInstances() -> staying(instance);
            case Strategy.Binpack(Strategy.Amount amount) -> instance.free().of(amount);
            case Strategy.SpareGpus() -> Long.signum(instance.free().gpuMilli());
            case Strategy.ByNumber number -> MeasuredLoad.rank(instance, number);
            case Strategy.LeastLoaded(Strategy.Amount amount) ->
                MeasuredLoad.load(instance, amount, staying(instance));
            // Instances without the attribute come last.
            case Strategy.SpreadOverAttribute _, Strategy.AnyOfThem _, Strategy.Packing _ ->
                Long.MAX_VALUE;
          };
    }
    return score;
  }

  long[] score(Instance instance) {
    long[] score = ownScore(instance);
    parts(instance).forEach(part -> score[part.strategy()] = tasks.getOrDefault(part, 0L));
    return score;
  }

  /** The candidates with the lowest score, in their order. */
  static <T> List<T> lowest(Collection<T> candidates, Function<T, long[]> scores) {
    List<T> best = new ArrayList<>();
    long[] lowest = {};
    for (T candidate : candidates) {
      long[] score = scores.apply(candidate);
      int order = best.isEmpty() ? -1 : Arrays.compare(score, lowest);
      if (order < 0) {
        best.clear();
        lowest = score;
      }
      if (order <= 0) {
        best.add(candidate);
      }
    }
    return best;
  }
}
