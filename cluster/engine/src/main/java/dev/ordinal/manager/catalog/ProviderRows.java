package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.Attribute;
import dev.ordinal.manager.model.CapacityProvider;
import dev.ordinal.manager.model.Cluster;
import dev.ordinal.manager.model.ClusterLevel;
import dev.ordinal.scheduler.chain.Rules;
import dev.ordinal.scheduler.query.InstanceQuery;
import java.util.Collections;
import java.util.List;

/**
 * Decides which instances a capacity provider selects. Once a machine of a cluster has named the
 * provider, it selects only such machines there, also while there is none. Until then, it selects
 * those that name no provider.
 */
@Internal
public final class ProviderRows {
  /** By cluster, holds the name of each provider that has had a machine there. */
  static final Shelf<String> STAFFED = new Shelf<>("staffed-providers", String.class);

  private ProviderRows() {}

  /** Returns the rules of tasks that must run on a machine of one of these providers, if any. */
  public static Rules restrict(Catalog seen, String cluster, Rules rules, List<String> providers) {
    if (providers.isEmpty() || !Collections.disjoint(providers, CapacityProvider.BUILT_IN)) {
      return rules;
    }
    String field = "attribute:" + CapacityProvider.ATTRIBUTE;
    String own = "%s in ['%s']".formatted(field, String.join("', '", providers));
    return rules.and(
        InstanceQuery.parse(
            providers.stream().allMatch(name -> isStaffed(seen, cluster, name))
                ? own
                : "%s or %s !exists".formatted(own, field)));
  }

  static boolean isStaffed(Catalog seen, String cluster, String provider) {
    return seen.view().get(STAFFED.in(cluster).key(provider)).isPresent();
  }

  /** Notes that an instance gets these attributes, or throws {@link EcsException}. */
  public static void noteAttributes(Draft draft, String cluster, List<Attribute> attributes) {
    CapacityProvider.in(attributes)
        .filter(name -> name.indexOf('/') < 0)
        .ifPresent(name -> staff(draft, cluster, name));
  }

  /** Notes a provider that this draft creates. Its machines may have come first. */
  public static void noteNew(Draft draft, Catalog seen, String provider) {
    for (Cluster cluster : seen.clusters()) {
      if (seen.forPlacement(cluster.clusterName()).stream()
          .anyMatch(each -> provider.equals(each.attribute(CapacityProvider.ATTRIBUTE)))) {
        put(draft, cluster.clusterName(), provider);
      }
    }
  }

  /** Returns whether {@link #staff} would change something. */
  public static boolean lacksStaff(Catalog seen, String cluster, String provider) {
    return !isStaffed(seen, cluster, provider)
        && seen.capacityProvider(provider).isPresent()
        && seen.cluster(cluster).filter(Cluster::isActive).isPresent();
  }

  /** Notes that a provider has machines of its own, or throws {@link EcsException}. */
  public static void staff(Draft draft, String cluster, String provider) {
    if (lacksStaff(draft, cluster, provider)) {
      put(draft, cluster, provider);
    }
  }

  private static void put(Draft draft, String cluster, String provider) {
    Versions.require(draft, ClusterLevel.V0_10, "A machine of a capacity provider");
    draft.put(STAFFED.in(cluster), provider, provider);
  }

  public static void noteDeleted(Draft draft, String provider) {
    draft.clusters().stream()
        .map(Cluster::clusterName)
        .filter(cluster -> isStaffed(draft, cluster, provider))
        .forEach(cluster -> draft.delete(STAFFED.in(cluster), provider));
  }
}
