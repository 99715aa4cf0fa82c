package dev.ordinal.manager.model;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** One entry of a {@code capacityProviderStrategy}. */
public record CapacityProviderStrategy(String capacityProvider, int weight, int base) {
  private static final int ENTRIES_MAX = 20;
  private static final int WEIGHT_MAX = 1_000;
  private static final int BASE_MAX = 100_000;

  /** Throws {@link EcsException} unless {@code strategy} is valid and uses only {@code known}. */
  public static void check(List<CapacityProviderStrategy> strategy, List<String> known) {
    if (strategy.size() > ENTRIES_MAX) {
      throw EcsException.invalid(
          "A capacity provider strategy has at most %d entries.", ENTRIES_MAX);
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

  /**
   * The provider that the tasks of {@code strategy} report: the one with the highest weight. All
   * providers stand for the same instances, so tasks are not divided among them.
   */
  public static Optional<String> chosen(List<CapacityProviderStrategy> strategy) {
    return strategy.stream()
        .max(Comparator.comparingInt(CapacityProviderStrategy::weight))
        .map(CapacityProviderStrategy::name);
  }

  /** The name of the provider, which may be given as an ARN. */
  public String name() {
    return Realm.name(Realm.Kind.CAPACITY_PROVIDER, String.valueOf(capacityProvider));
  }
}
