package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.query.InstanceQuery;
import java.util.Collections;
import java.util.List;

/**
 * Decides which instances a capacity provider selects. Once a machine has named the provider, it
 * selects only such machines, also while there is none. Until then, it selects those that name no
 * provider.
 */
@Internal
public final class ProviderRows {
  /** Holds the name of each provider that has had a machine. */
  private static final Shelf<String> STAFFED = new Shelf<>("staffed-providers", String.class);

  private ProviderRows() {}

  /** Returns the rules of tasks that must run on a machine of one of these providers, if any. */
  public static Rules restrict(Catalog seen, Rules rules, List<String> providers) {
    if (providers.isEmpty() || !Collections.disjoint(providers, CapacityProvider.BUILT_IN)) {
      return rules;
    }
    String field = "attribute:" + CapacityProvider.ATTRIBUTE;
    String own = "%s in ['%s']".formatted(field, String.join("', '", providers));
    return rules.and(
        InstanceQuery.parse(
            providers.stream().allMatch(name -> isStaffed(seen, name))
                ? own
                : "%s or %s !exists".formatted(own, field)));
  }

  private static boolean isStaffed(Catalog seen, String provider) {
    return seen.view().get(STAFFED.key(provider)).isPresent();
  }

  /** Notes that an instance gets these attributes, or throws {@link EcsException}. */
  public static void noteAttributes(Draft draft, List<Attribute> attributes) {
    CapacityProvider.in(attributes)
        .filter(name -> name.indexOf('/') < 0)
        .ifPresent(name -> staff(draft, name));
  }

  /** Notes a provider that this draft creates. Its machines may have come first. */
  public static void noteNew(Draft draft, Catalog seen, String provider) {
    if (seen.clusters().stream()
        .flatMap(cluster -> seen.forPlacement(cluster.clusterName()).stream())
        .anyMatch(each -> provider.equals(each.attribute(CapacityProvider.ATTRIBUTE)))) {
      put(draft, provider);
    }
  }

  /** Returns whether {@link #staff} would change something. */
  public static boolean lacksStaff(Catalog seen, String provider) {
    return !isStaffed(seen, provider) && seen.capacityProvider(provider).isPresent();
  }

  /** Notes that a provider has machines of its own, or throws {@link EcsException}. */
  public static void staff(Draft draft, String provider) {
    if (lacksStaff(draft, provider)) {
      put(draft, provider);
    }
  }

  private static void put(Draft draft, String provider) {
    Versions.require(draft, ClusterLevel.V0_10, "A machine of a capacity provider");
    draft.put(STAFFED, provider, provider);
  }

  public static void noteDeleted(Draft draft, String provider) {
    draft.delete(STAFFED, provider);
  }
}
