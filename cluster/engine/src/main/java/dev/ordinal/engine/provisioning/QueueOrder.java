package dev.ordinal.engine.provisioning;

import dev.ordinal.engine.planning.EmptyCluster;
import dev.ordinal.engine.quota.ShareTotals;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Entitlement;
import dev.ordinal.manager.share.Resources;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Gives waiting units their turns. The highest precedence goes first, then the share that uses the
 * least of the cluster, then the oldest unit. An object makes one pass.
 */
final class QueueOrder {
  private final Resources capacity;
  private final PriorityQueue<Share> shares;

  /** The units of one share that have had no turn, and what the share uses. */
  private static final class Share {
    final Deque<WaitingUnit> units = new ArrayDeque<>();
    Resources used = Resources.NONE;
  }

  /**
   * Begins a pass.
   *
   * @param units the oldest first
   */
  QueueOrder(Catalog seen, String cluster, List<WaitingUnit> units, EmptyCluster empty) {
    Comparator<WaitingUnit> byRank =
        Comparator.comparing(WaitingUnit::entitlement, Entitlement.BY_RANK.reversed());
    Map<String, Share> byName = new TreeMap<>();
    for (WaitingUnit unit : units.stream().sorted(byRank).toList()) {
      byName.computeIfAbsent(unit.entitlement().share(), _ -> new Share()).units.add(unit);
    }
    if (byName.size() > 1) {
      Map<String, ShareTotals.Total> totals = ShareTotals.of(seen, cluster, 0).byShare();
      byName.forEach(
          (name, share) -> share.used = totals.getOrDefault(name, ShareTotals.Total.NONE).used());
    }
    this.capacity = empty.capacity();
    this.shares =
        new PriorityQueue<>(
            Comparator.comparing((Share share) -> share.units.element(), byRank)
                .thenComparingDouble(share -> share.used.partOf(capacity))
                .thenComparing(share -> share.units.element(), WaitingUnit.BY_AGE));
    shares.addAll(byName.values());
  }

  boolean isDone() {
    return shares.isEmpty();
  }

  /**
   * Gives the next unit its turn.
   *
   * @param turn returns what the unit takes from the cluster
   */
  void next(Function<WaitingUnit, Resources> turn) {
    Share share = shares.remove();
    share.used = share.used.plus(turn.apply(share.units.remove()));
    if (!share.units.isEmpty()) {
      shares.add(share);
    }
  }
}
