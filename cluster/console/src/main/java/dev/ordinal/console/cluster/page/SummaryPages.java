package dev.ordinal.console.cluster.page;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.ordinal.client.admin.AccessRule.Right;
import dev.ordinal.console.cluster.source.ClusterMirror;
import dev.ordinal.console.cluster.source.ClusterSources;
import dev.ordinal.console.cluster.source.Scene;
import dev.ordinal.console.cluster.view.ClusterTroubles;
import dev.ordinal.console.cluster.view.Contention;
import dev.ordinal.console.cluster.view.FleetTotals;
import dev.ordinal.console.page.StorePages;
import dev.ordinal.console.past.HistoryIndex;
import dev.ordinal.console.view.Trouble;
import dev.ordinal.manager.access.Rights;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All clusters together: their part of the pulse and of the overview, and their schedulers. */
record SummaryPages(StorePages store, ClusterSources sources) {
  /**
   * The pulse of the store and its clusters.
   *
   * @param owned what the viewer may change: {@code *}, {@code CLUSTER/*} or {@code CLUSTER/SHARE}
   * @param clusters those that the viewer may read
   * @param history the index of their past; null if they are not loaded
   */
  record Pulse(
      @JsonUnwrapped StorePages.Pulse store,
      boolean changesClusters,
      List<String> owned,
      int version,
      List<String> clusters,
      HistoryIndex.@Nullable Coverage history) {}

  record Overview(@JsonUnwrapped StorePages.Overview store, List<ClusterLine> clusters) {}

  record ClusterLine(String name, int services, FleetTotals totals) {}

  Pulse pulse(ClusterRequest request) {
    List<String> owned = owned(request);
    List<String> clusters = clusters(request);
    return new Pulse(
        store.pulse(request.viewer(), sources.history()),
        !owned.isEmpty(),
        owned,
        sources.version(),
        clusters,
        sources
            .clustersIfLoaded()
            .filter(_ -> !clusters.isEmpty())
            .map(mirror -> mirror.history().coverage())
            .orElse(null));
  }

  private static List<String> owned(ClusterRequest request) {
    Rights rights = request.rights();
    return request.viewer().may(Right.WRITE, ClusterSources.KEYS)
        ? List.of("*")
        : rights.teams().stream()
            .map(team ->
                rights.in(team.cluster()).isOfTeam() ? team.toString() : team.cluster() + "/*")
            .toList();
  }

  private List<String> clusters(ClusterRequest request) {
    Rights rights = request.rights();
    boolean readsAll = request.viewer().may(Right.READ, ClusterSources.KEYS);
    return sources.names().stream().filter(name -> readsAll || rights.in(name).isMember()).toList();
  }

  /** It does not wait for the clusters to load. */
  Overview overview(ClusterRequest request) {
    List<Trouble> troubles = new ArrayList<>();
    if (sources.clustersIfLoaded().isEmpty() && !clusters(request).isEmpty()) {
      troubles.add(ClusterTroubles.ofUnloaded(sources.clustersFailure()));
    }
    List<ClusterLine> clusters = new ArrayList<>();
    for (Scene scene : sources.clustersIfLoaded().map(ClusterMirror::latest).stream().toList()) {
      for (String name : clusters(request)) {
        FleetTotals totals = FleetTotals.of(scene.tiles(name));
        troubles.addAll(ClusterTroubles.of(name, totals, scene.services(name)));
        clusters.add(new ClusterLine(name, scene.services(name).size(), totals));
      }
    }
    return new Overview(store.overview(troubles), clusters);
  }

  Contention schedulers(ClusterRequest request) {
    List<Contention.Report> reports =
        !request.viewer().may(Right.READ, ClusterSources.KEYS) || clusters(request).isEmpty()
            ? List.of()
            : Contention.reports(sources.clusters().latest().catalog()).toList();
    List<Contention.Defeat> defeats =
        reports.stream().flatMap(each -> each.defeats().stream()).toList();
    return Contention.of(reports, sources.winners(defeats));
  }
}
