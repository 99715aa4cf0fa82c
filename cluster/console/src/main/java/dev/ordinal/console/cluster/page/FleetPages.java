package dev.ordinal.console.cluster.page;

import dev.ordinal.client.admin.AccessRule;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.access.Viewer;
import dev.ordinal.console.cluster.source.ClusterSources;
import dev.ordinal.console.cluster.source.Scene;
import dev.ordinal.console.cluster.view.DefinitionFit;
import dev.ordinal.console.cluster.view.FleetMap;
import dev.ordinal.console.cluster.view.InstanceViews;
import dev.ordinal.console.cluster.view.SearchText;
import dev.ordinal.console.cluster.view.ShortIds;
import dev.ordinal.console.cluster.view.Tile;
import dev.ordinal.console.view.Comparison;
import dev.ordinal.manager.access.ClusterRight;
import dev.ordinal.manager.access.Rights;
import dev.ordinal.manager.api.DefinitionRights;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.GrantedRights;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.inspect.PoolReport;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The map of a cluster. */
record FleetPages(ClusterSources sources) {
  /**
   * The instances.
   *
   * @param definitions the families that {@code fit} can be asked for
   */
  record Fleet(FleetMap map, List<String> definitions, DefinitionFit.@Nullable Summary fit) {}

  Fleet fleet(ClusterRequest request) {
    FleetMap.Choice choice =
        new FleetMap.Choice(
            request.constant("by", FleetMap.Grouping.class).orElse(null),
            request.constant("resource", FleetMap.Filling.class).orElse(FleetMap.Filling.FULLEST),
            request.text("text"));
    String cluster = request.readableCluster();
    Scene scene = sources.clusters().at(request.at());
    Optional<DefinitionFit> fit =
        DefinitionFit.of(scene.catalog(), cluster, definitionToFit(request));
    Rights rights = rightsOnFamilies(request);
    return new Fleet(
        FleetMap.of(scene.tiles(cluster), choice, fit.orElse(null)),
        InstanceViews.families(scene.catalog()).stream()
            .filter(family -> rights.has(ClusterRight.READ_FAMILY, family))
            .toList(),
        fit.map(DefinitionFit::summary).orElse(null));
  }

  List<PoolReport> pools(ClusterRequest request) {
    String cluster = request.readableCluster();
    return PoolReport.all(sources.clusters().at(request.at()).catalog(), cluster);
  }

  Comparison difference(ClusterRequest request) {
    return Tile.compare(matching(request, request.since()), matching(request, request.at()));
  }

  private List<Tile> matching(ClusterRequest request, OptionalLong order) {
    SearchText text = new SearchText(request.text("text"));
    return tiles(request, order).stream().filter(tile -> tile.matches(text)).toList();
  }

  InstanceViews.Detail instance(ClusterRequest request) {
    String id = request.required("id");
    String cluster = request.readableCluster();
    Scene scene = sources.clusters().at(request.at());
    Catalog catalog = scene.catalog();
    InstanceState state =
        catalog
            .instanceState(cluster, ShortIds.expand(scene.tiles(cluster), id).orElse(id))
            .filter(found -> found.instance().isRegistered())
            .orElseThrow(() -> Denied.missing("instance", id));
    DefinitionFit fit = DefinitionFit.of(catalog, cluster, definitionToFit(request)).orElse(null);
    return InstanceViews.detail(catalog, state, request.offset(), fit);
  }

  private List<Tile> tiles(ClusterRequest request, OptionalLong order) {
    String cluster = request.readableCluster();
    return sources.clusters().at(order).tiles(cluster);
  }

  private String definitionToFit(ClusterRequest request) {
    String name = request.text("fit");
    if (!name.isEmpty()) {
      rightsOnFamilies(request).require(ClusterRight.READ_FAMILY, DefinitionRights.family(name));
    }
    return name;
  }

  /** The families of a team depend on the names of the other teams. */
  private Rights rightsOnFamilies(ClusterRequest request) {
    Viewer viewer = request.viewer();
    return request.rights().teams().isEmpty()
        ? request.rights()
        : GrantedRights.of(
            viewer.identity(),
            viewer.grants(),
            sources.client().admin().access().rules().rules().stream()
                .filter(AccessRule.Grant.class::isInstance)
                .map(AccessRule.Grant.class::cast)
                .toList());
  }
}
