package dev.ordinal.scheduler.chain;

import dev.ordinal.common.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;

/**
 * Places a gang in one domain. The first task chooses among the domains with capacity for all, and
 * the others follow it. A result has the instance ID of each task, or is empty.
 *
 * @param failures how often such tasks have failed lately, by instance ID
 */
@Internal
public record GangPlanner(Fleet fleet, Map<String, Integer> failures, RandomGenerator chance) {
  /** Places a gang by its strategies. */
  public List<String> place(Gang gang) {
    return place(gang, strategies(gang));
  }

  /** Places a gang, if possible without the instances where its tasks keep failing. */
  public List<String> place(Gang gang, Choice choice) {
    List<Instance> all = fleet.instances();
    List<Instance> sound =
        failures.isEmpty()
            ? all
            : all.stream()
                .filter(each -> failures.getOrDefault(each.id(), 0) < Planner.FAILURES_MIN)
                .toList();
    List<String> places = among(sound, gang, choice);
    return places.isEmpty() && sound.size() < all.size() ? among(all, gang, choice) : places;
  }

  /**
   * Places the rest of a gang by its strategies, in the domain of its reserved slots.
   *
   * @param reserved the instance ID of each slot, at least one; the fleet shows them as taken
   * @return these slots, and then the other places
   */
  public List<String> complete(Gang gang, List<String> reserved) {
    String value = gang.domainOf(fleet.instance(reserved.getFirst()).orElseThrow());
    Predicate<Instance> isInside = each -> value != null && value.equals(gang.domainOf(each));
    if (!reserved.stream().allMatch(id -> fleet.instance(id).filter(isInside).isPresent())) {
      return List.of();
    }
    List<String> places = new ArrayList<>(reserved);
    if (places.size() < gang.count()) {
      List<Instance> open =
          fleet.instances().stream()
              .filter(isInside)
              .filter(each -> !gang.rules().distinctInstance() || !reserved.contains(each.id()))
              .toList();
      places.addAll(
          among(
              open,
              new Gang(gang.need(), gang.rules(), gang.count() - places.size()),
              strategies(gang)));
    }
    return places.size() == gang.count() ? places : List.of();
  }

  private static Choice strategies(Gang gang) {
    return new StrategyChoice(gang.rules().strategies());
  }

  private List<String> among(List<Instance> instances, Gang gang, Choice choice) {
    List<Gang.Domain> open = new ArrayList<>(gang.fitting(instances));
    if (choice instanceof WholeGang whole) {
      return whole.places(open, gang.count());
    }
    while (!open.isEmpty()) {
      Instance first = next(planner(open), gang, choice).orElse(null);
      if (first == null) {
        break;
      }
      Gang.Domain domain =
          open.stream()
              .filter(each -> each.value().equals(gang.domainOf(first)))
              .findFirst()
              .orElseThrow();
      List<String> places = fill(domain, first, gang, choice);
      if (places.size() == gang.count()) {
        return places;
      }
      open.remove(domain);
    }
    return List.of();
  }

  /** Places tasks until all have a place, or the choice declines. */
  private List<String> fill(Gang.Domain domain, Instance first, Gang gang, Choice choice) {
    Planner planner = planner(List.of(domain));
    var _ = planner.placeOn(first.id(), gang.need(), gang.rules());
    List<String> places = new ArrayList<>(List.of(first.id()));
    while (places.size() < gang.count()) {
      Optional<Instance> next = next(planner, gang, choice);
      if (next.isEmpty()) {
        break;
      }
      places.add(next.get().id());
    }
    return places;
  }

  private Planner planner(List<Gang.Domain> domains) {
    return new Planner(
        fleet.narrowedTo(domains.stream().flatMap(Gang.Domain::instances).toList()), chance);
  }

  private static Optional<Instance> next(Planner planner, Gang gang, Choice choice) {
    return planner.tryPlace(gang.need(), gang.rules(), choice);
  }
}
