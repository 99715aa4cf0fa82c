package dev.ordinal.console.page;

import dev.ordinal.client.AccessRule.Right;
import dev.ordinal.client.OrderId;
import dev.ordinal.client.ReplicaHealth;
import dev.ordinal.client.StoreMoment;
import dev.ordinal.client.StoreSpace;
import dev.ordinal.client.Timeline;
import dev.ordinal.console.access.Viewer;
import dev.ordinal.console.past.HistoryIndex;
import dev.ordinal.console.source.ClusterMirror;
import dev.ordinal.console.source.Scene;
import dev.ordinal.console.source.Sources;
import dev.ordinal.console.source.StoreContents;
import dev.ordinal.console.view.Contention;
import dev.ordinal.console.view.FleetTotals;
import dev.ordinal.console.view.ReplicaLine;
import dev.ordinal.console.view.StoreSample;
import dev.ordinal.console.view.Trouble;
import dev.ordinal.manager.access.Rights;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The state of the store as a whole: its pulse, the overview, moments, and its schedulers. */
record StorePages(Sources sources) {
  /**
   * What the frame of every page shows. A page reads its view again when this changes.
   *
   * @param owned what it may change: {@code *}, {@code CLUSTER/*} or {@code CLUSTER/SHARE}
   * @param leader 0 for none
   * @param historyId when it changes, all that a page has read is void
   * @param clusters those that the viewer may read
   * @param history the index of their past; null if they are not loaded
   */
  record Pulse(
      String identity,
      boolean administrator,
      boolean changesClusters,
      List<String> owned,
      boolean answered,
      int leader,
      long replicasDown,
      String historyId,
      long order,
      int version,
      @Nullable When oldest,
      @Nullable When latest,
      List<String> clusters,
      HistoryIndex.@Nullable Coverage history) {}

  /** An order ID, and its time in milliseconds since 1970. */
  record When(long order, @Nullable Long time) {
    static When of(StoreMoment moment) {
      return new When(
          moment.order().value(), moment.time().map(Instant::toEpochMilli).orElse(null));
    }
  }

  record Overview(
      List<Trouble> troubles,
      List<ReplicaLine.Shown> replicas,
      List<StoreSample.Rates> rates,
      @Nullable StoreSpace space,
      @Nullable Long backupAgeMillis,
      List<ClusterLine> clusters) {}

  record ClusterLine(String name, int services, FleetTotals totals) {}

  Pulse pulse(PageRequest request) {
    Viewer viewer = request.viewer();
    StoreSample sample = sources.monitor().last();
    StoreContents contents = sources.contents();
    Timeline.Span retained = contents.retained();
    List<String> owned = owned(viewer);
    return new Pulse(
        viewer.identity(),
        viewer.isAdministrator(),
        !owned.isEmpty(),
        owned,
        sample.isAnswered(),
        sample.leader().map(ReplicaLine::node).orElse(0),
        sample.replicas().stream().filter(replica -> replica.status() == null).count(),
        sources.history().toString(),
        sample.order(),
        sources.version(),
        retained == null ? null : When.of(retained.oldest()),
        retained == null ? null : When.of(retained.latest()),
        clusters(viewer),
        history(viewer).orElse(null));
  }

  private static List<String> owned(Viewer viewer) {
    Rights rights = viewer.rights();
    return viewer.may(Right.WRITE, StoreContents.CLUSTERS)
        ? List.of("*")
        : rights.teams().stream()
            .map(team ->
                rights.in(team.cluster()).isOfTeam() ? team.toString() : team.cluster() + "/*")
            .toList();
  }

  private List<String> clusters(Viewer viewer) {
    Rights rights = viewer.rights();
    return sources.contents().clusters().stream()
        .filter(
            name -> viewer.may(Right.READ, StoreContents.CLUSTERS) || rights.in(name).isMember())
        .toList();
  }

  private Optional<HistoryIndex.Coverage> history(Viewer viewer) {
    return sources
        .clustersIfLoaded()
        .filter(_ -> !clusters(viewer).isEmpty())
        .map(mirror -> mirror.history().coverage());
  }

  /** It does not wait for the clusters to load. */
  Overview overview(PageRequest request) {
    StoreSample sample = sources.monitor().last();
    List<Trouble> troubles = new ArrayList<>(Trouble.ofStore(sample));
    if (sources.clustersIfLoaded().isEmpty() && !clusters(request.viewer()).isEmpty()) {
      troubles.add(Trouble.ofUnloadedClusters(sources.clustersFailure()));
    }
    List<ClusterLine> clusters = new ArrayList<>();
    for (Scene scene : sources.clustersIfLoaded().map(ClusterMirror::latest).stream().toList()) {
      for (String name : clusters(request.viewer())) {
        FleetTotals totals = FleetTotals.of(scene.tiles(name));
        troubles.addAll(Trouble.ofCluster(name, totals, scene.services(name)));
        clusters.add(new ClusterLine(name, scene.services(name).size(), totals));
      }
    }
    return new Overview(
        troubles,
        sample.replicas().stream().map(ReplicaLine::shown).toList(),
        sources.monitor().rates(),
        sample.health().map(ReplicaHealth::space).orElse(null),
        sample
            .health()
            .flatMap(ReplicaHealth::lastBackup)
            .map(backup -> sample.millis() - backup.time().toEpochMilli())
            .orElse(null),
        clusters);
  }

  /** The moment at the order ID {@code at}, or else at {@code time}. */
  When moment(PageRequest request) {
    Timeline timeline = sources.client().timeline();
    return When.of(
        request.at().isPresent()
            ? timeline.at(OrderId.of(request.at().getAsLong()))
            : timeline.at(Instant.ofEpochMilli(request.requiredNumber("time"))));
  }

  Contention schedulers(PageRequest request) {
    List<Contention.Report> reports =
        !request.viewer().may(Right.READ, StoreContents.CLUSTERS)
                || clusters(request.viewer()).isEmpty()
            ? List.of()
            : Contention.reports(sources.clusters().latest().catalog()).toList();
    List<Contention.Defeat> defeats =
        reports.stream().flatMap(each -> each.defeats().stream()).toList();
    return Contention.of(reports, sources.authors().winners(defeats));
  }
}
