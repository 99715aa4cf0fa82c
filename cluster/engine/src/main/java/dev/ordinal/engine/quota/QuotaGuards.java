package dev.ordinal.engine.quota;

import dev.ordinal.client.Group;
import dev.ordinal.client.Guard;
import dev.ordinal.client.Key;
import dev.ordinal.client.Operation;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Charges;
import dev.ordinal.manager.catalog.Keys;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.share.Charge;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.share.SharingPolicy;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Makes the store enforce ceilings and pauses. */
public final class QuotaGuards {
  private QuotaGuards() {}

  /**
   * Makes the store refuse {@code group} at a ceiling, during a pause, or if the policy has
   * changed. Guards do not see the operations of their own group, so they cover all launches
   * together.
   *
   * @param launches of one cluster
   * @return the additions to usage counters
   */
  public static List<Operation> admit(Catalog seen, List<Launch> launches, Group.Builder group) {
    if (launches.isEmpty()) {
      return List.of();
    }
    String cluster = launches.getFirst().task().clusterName();
    Key key = Keys.SHARING.key(cluster);
    group.read(new Group.ReadKey(key, seen.view().order()));
    SharingPolicy policy = Sharing.policy(seen, cluster);
    Map<String, Resources> totals = new TreeMap<>();
    for (Launch launch : launches) {
      Entitlement who = launch.task().entitlement();
      if (policy.isPaused(who.scheduler())) {
        group.require(Guard.absent(key)); // Never holds.
      }
      if (policy.counts(who.share())) {
        totals.merge(who.share(), Resources.of(launch.need()), Resources::plus);
      }
    }
    List<Operation> additions = new ArrayList<>();
    totals.forEach((share, total) -> {
      requireCeiling(cluster, new Charge(share, total), policy, group);
      additions.addAll(Charges.add(cluster, new Charge(share, total)));
    });
    return Collections.unmodifiableList(additions);
  }

  /** Makes the store refuse {@code group} if the charge would exceed its share's ceiling. */
  static void requireCeiling(
      String cluster, Charge charge, SharingPolicy policy, Group.Builder group) {
    Resources ceiling = policy.quota(charge.share()).ceiling();
    Resources amount = charge.amount();
    for (Resources.Kind kind : Resources.Kind.values()) {
      if (amount.get(kind) != 0 && ceiling.get(kind) < Resources.NO_LIMIT) {
        Key counter = Sharing.usageKey(cluster, charge.share(), kind);
        group.require(Guard.counterAtMost(counter, ceiling.get(kind) - amount.get(kind)));
      }
    }
  }
}
