package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.manager.model.ClusterLimits;

/** Reads and writes the limits of clusters. */
@Internal
public final class LimitRows {
  /** Holds a row for each cluster whose limits are not the default. */
  public static final Shelf<ClusterLimits> SHELF = new Shelf<>("limits", ClusterLimits.class);

  private LimitRows() {}

  /** Returns the limits of a cluster. An unreadable row is logged, and counts as the default. */
  public static ClusterLimits of(Catalog seen, String cluster) {
    return seen.on(SHELF, cluster).orElse(ClusterLimits.DEFAULT);
  }

  public static void put(Draft draft, String cluster, ClusterLimits limits) {
    if (limits.equals(ClusterLimits.DEFAULT)) {
      draft.delete(SHELF, cluster);
    } else {
      draft.put(SHELF, cluster, limits);
    }
  }
}
