package dev.ordinal.manager.model;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import dev.ordinal.common.Internal;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;

/** One entry of a {@code capacityProviderStrategy}. */
public record CapacityProviderStrategy(String capacityProvider, int weight, int base) {
  private static final int ENTRIES_MAX = 20;
  private static final int WEIGHT_MAX = 1_000;
  private static final int BASE_MAX = 100_000;

  /** The names become one expression of the cluster query language. */
  private static final int NAMES_LENGTH_MAX = 1_500;

  /** Throws {@link EcsException} unless {@code strategy} is valid and uses only {@code known}. */
  public static void check(List<CapacityProviderStrategy> strategy, List<String> known) {
    if (strategy.size() > ENTRIES_MAX) {
      throw EcsException.invalid(
          "A capacity provider strategy has at most %d entries.", ENTRIES_MAX);
    } else if (String.join("", names(strategy)).length() > NAMES_LENGTH_MAX) {
      throw EcsException.invalid(
          "The names in a capacity provider strategy have at most %d characters together.",
          NAMES_LENGTH_MAX);
    }
    for (CapacityProviderStrategy each : strategy) {
      if (!known.contains(each.name())) {
        throw EcsException.invalid(
            "The capacity provider %s is not one of %s. Add it with PutClusterCapacityProviders.",
            each.capacityProvider, known);
      } else if (each.weight < 0 || each.weight > WEIGHT_MAX) {
        throw EcsException.invalid("weight is 0 to %d, not %d.", WEIGHT_MAX, each.weight);
      } else if (each.base < 0 || each.base > BASE_MAX) {
        throw EcsException.invalid("base is 0 to %d, not %d.", BASE_MAX, each.base);
      }
    }
  }

  /** This many tasks go to the provider of this name. */
  @Internal
  public record Portion(String provider, int count) {}

  /**
   * Divides further tasks among the providers: first each gets its base, and then they get the rest
   * in the ratio of their weights. The portions have the order of the strategy, and none is empty.
   *
   * @param present the provider of each task that exists already
   */
  @Internal
  public static List<Portion> divide(
      List<CapacityProviderStrategy> strategy, List<String> present, int count) {
    if (strategy.size() <= 1) {
      return names(strategy).stream()
          .filter(_ -> count > 0)
          .map(name -> new Portion(name, count))
          .toList();
    }
    List<CapacityProviderStrategy> named =
        strategy.stream()
            .map(each -> new CapacityProviderStrategy(each.name(), each.weight, each.base))
            .toList();
    Multiset<String> all = HashMultiset.create(present);
    Multiset<String> added = HashMultiset.create();
    for (int task = 0; task < count; task++) {
      String next =
          Collections.min(named, Comparator.comparingDouble(each -> each.turn(all)))
              .capacityProvider;
      all.add(next);
      added.add(next);
    }
    return names(strategy).stream()
        .filter(added::contains)
        .map(name -> new Portion(name, added.count(name)))
        .toList();
  }

  /** The entry with the lowest number gets the next task, as in the method of Sainte-Laguë. */
  private double turn(Multiset<String> tasks) {
    int beyondBase = tasks.count(capacityProvider) - base;
    return beyondBase < 0 ? -1 : (2.0 * beyondBase + 1) / weight;
  }

  /** The names of the providers of a strategy. */
  @Internal
  public static List<String> names(List<CapacityProviderStrategy> strategy) {
    return strategy.stream().map(CapacityProviderStrategy::name).distinct().toList();
  }

  /** The name of the provider, which may be given as an ARN. */
  public String name() {
    return Realm.name(Realm.Kind.CAPACITY_PROVIDER, String.valueOf(capacityProvider));
  }
}
