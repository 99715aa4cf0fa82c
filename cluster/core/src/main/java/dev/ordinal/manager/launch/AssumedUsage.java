package dev.ordinal.manager.launch;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.catalog.Sharing;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.model.Task;
import dev.ordinal.manager.share.Charge;
import dev.ordinal.manager.share.Resources;
import dev.ordinal.manager.waiting.WaitReason;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The launches in flight of the shares that have a quota. Each counts exactly once. */
final class AssumedUsage {
  private final String cluster;

  /** By the ID of the task. */
  private final Map<String, Charge> charges = new HashMap<>();

  private final Map<String, Resources> totals = new HashMap<>();

  AssumedUsage(String cluster) {
    this.cluster = cluster;
  }

  void assume(Catalog seen, Launch launch) {
    Task task = launch.places().getFirst();
    Charge charge = new Charge(task.entitlement().share(), Resources.of(launch.need()));
    if (Sharing.policy(seen, cluster).counts(charge.share())
        && charges.putIfAbsent(task.id(), charge) == null) {
      totals.merge(charge.share(), charge.amount(), Resources::plus);
    }
  }

  void forget(Launch launch) {
    if (!charges.isEmpty()) {
      forget(launch.places().getFirst().id());
    }
  }

  private void forget(String task) {
    Charge charge = charges.remove(task);
    if (charge != null) {
      totals.merge(charge.share(), charge.amount(), Resources::minus);
    }
  }

  /** What the share's launches will add to its counters in {@code seen}. */
  Resources inFlight(Catalog seen, String share) {
    charges.keySet().stream()
        .filter(task -> seen.hasTask(cluster, task))
        .toList()
        .forEach(this::forget);
    return totals.getOrDefault(share, Resources.NONE);
  }

  /** As {@link Sharing#refusal}, with the launches in flight. */
  Optional<WaitReason> refusal(Catalog seen, Entitlement who, Resources wanted) {
    // The total may include launches that the catalog has. That matters only near the ceiling.
    return Sharing.refusal(
            seen, cluster, who, wanted.plus(totals.getOrDefault(who.share(), Resources.NONE)))
        .flatMap(
            _ -> Sharing.refusal(seen, cluster, who, wanted.plus(inFlight(seen, who.share()))));
  }
}
