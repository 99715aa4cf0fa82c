package dev.ordinal.console.cluster.page;

import dev.ordinal.client.OrderId;
import dev.ordinal.console.cluster.source.ClusterSources;
import dev.ordinal.manager.catalog.ChangeRecord;
import dev.ordinal.manager.history.ChangeSearch;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;

/** Says who has done what in a cluster, up to the moment that a page shows. */
record ChangePage(ClusterSources sources) {
  private static final int LINES_MAX = 20;

  /** A record has the time of its manager, which may be ahead of the store's. */
  private static final Duration SKEW = Duration.ofMinutes(1);

  List<ChangeSearch.Found> changes(ClusterRequest request) {
    String cluster = request.readableCluster();
    long order = request.at().orElse(Long.MAX_VALUE);
    long until =
        request.at().isEmpty()
            ? Long.MAX_VALUE
            : sources
                .client()
                .timeline()
                .at(OrderId.of(order))
                .time()
                .map(time -> time.plus(SKEW).toEpochMilli())
                .orElse(Long.MAX_VALUE);
    return new ChangeSearch(
            cluster, EnumSet.allOf(ChangeRecord.Kind.class), "", "", 0, until, order)
        .newest(LINES_MAX, sources.clusters().store(), request.rights());
  }
}
