package dev.ordinal.scheduler.chain;

import dev.ordinal.common.Internal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedSet;

/**
 * Chooses instances that give up a task of a group, one after the other, each choice seeing those
 * before it, so that the remaining tasks stand as a {@link Planner} would have placed them. The
 * rules are those of the ECS developer guide, "Amazon ECS task placement": the fullest part of a
 * spread gives up first, and of packed instances the one that has most left. All schedulers choose
 * alike.
 */
@Internal
public final class Pruner {
  private final Map<String, Host> hosts = new HashMap<>();
  private final List<Strategy> strategies;
  private final Need need;

  /** An instance that has tasks of the group. */
  private static final class Host {
    final Instance instance;

    /** For each strategy, the part of the cluster that this instance belongs to. */
    final List<Part> parts = new ArrayList<>();

    long givenUp;

    Host(Instance instance) {
      this.instance = instance;
    }
  }

  /** An instance, or all with one value of an attribute. */
  private static final class Part {
    long staying;
  }

  /**
   * @param need of each task of the group
   * @param tasks the instance of each of them; all of these are among {@code instances}
   */
  public Pruner(
      Collection<Instance> instances,
      List<Strategy> strategies,
      Need need,
      Collection<String> tasks) {
    this.strategies = List.copyOf(strategies);
    this.need = need;
    Set<String> hosting = new HashSet<>(tasks);
    instances.stream()
        .filter(instance -> hosting.contains(instance.id()))
        .forEach(instance -> hosts.put(instance.id(), new Host(instance)));
    for (Strategy strategy : strategies) {
      Map<String, Part> parts = new HashMap<>();
      for (Host host : hosts.values()) {
        host.parts.add(parts.computeIfAbsent(part(host.instance, strategy), _ -> new Part()));
      }
    }
    tasks.stream()
        .map(hosts::get)
        .filter(Objects::nonNull)
        .forEach(host -> host.parts.forEach(part -> part.staying++));
  }

  private static String part(Instance instance, Strategy strategy) {
    return strategy instanceof Strategy.SpreadOverAttribute(String name)
        ? String.valueOf(instance.attribute(name))
        : instance.id();
  }

  /** Chooses the one of {@code candidates} that gives up a task. Each of them still has one. */
  public String next(SortedSet<String> candidates) {
    Host chosen =
        candidates.stream()
            .map(id -> Objects.requireNonNull(hosts.get(id), id))
            .reduce((first, later) -> isFuller(later, first) ? later : first)
            .orElseThrow();
    chosen.parts.forEach(part -> part.staying--);
    chosen.givenUp++;
    return chosen.instance.id();
  }

  /** The first strategy that tells them apart decides. */
  private boolean isFuller(Host one, Host other) {
    for (int strategy = 0; strategy < strategies.size(); strategy++) {
      int order = Long.compare(excess(one, strategy), excess(other, strategy));
      if (order != 0) {
        return order > 0;
      }
    }
    return false;
  }

  /** The host with the highest value suits this strategy least. */
  private long excess(Host host, int strategy) {
    return switch (strategies.get(strategy)) {
      case Strategy.SpreadOverInstances _, Strategy.SpreadOverAttribute _ ->
          host.parts.get(strategy).staying;
      case Strategy.Binpack(Strategy.Amount amount) -> left(host, amount);
      case Strategy.Packing _ ->
          need.gpus() == 0
              ? left(host, Strategy.Amount.CPU)
              : host.instance.free().gpuMilli() + host.givenUp * need.gpu().totalMilli();
      case Strategy.SpareGpus() ->
          need.gpus() == 0 ? Long.signum(host.instance.free().gpuMilli()) : 0;
      case Strategy.ByNumber number -> MeasuredLoad.rank(host.instance, number);
      case Strategy.LeastLoaded(Strategy.Amount amount) ->
          MeasuredLoad.load(host.instance, amount, host.parts.get(strategy).staying)
              - (left(host, amount) - host.instance.free().of(amount));
      case Strategy.AnyOfThem _ -> 0;
    };
  }

  private long left(Host host, Strategy.Amount amount) {
    Free free = host.instance.free();
    return switch (amount) {
      case CPU -> free.cpu() + host.givenUp * need.cpu();
      case MEMORY -> free.memory() + host.givenUp * need.memory();
    };
  }
}
