package dev.ordinal.console.page;

import dev.ordinal.client.AccessRule;
import dev.ordinal.console.access.Denied;
import dev.ordinal.console.source.DemoMirror;
import dev.ordinal.console.source.Scene;
import dev.ordinal.console.source.Sources;
import dev.ordinal.console.view.Comparison;
import dev.ordinal.console.view.InstanceViews;
import dev.ordinal.console.view.Tile;
import dev.ordinal.manager.catalog.Catalog;
import java.util.List;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The map of a cluster. Without the parameter {@code cluster}, it shows the demo's nodes. */
record FleetPages(Sources sources) {
  /**
   * The instances.
   *
   * @param definitions the families that {@code fit} can be asked for
   */
  record Fleet(List<Tile> tiles, List<String> definitions, InstanceViews.@Nullable Fit fit) {}

  Fleet fleet(PageRequest request) {
    if (isDemo(request)) {
      return new Fleet(tiles(request, request.at()), List.of(), null);
    }
    String cluster = request.readableCluster();
    Scene scene = sources.clusters().at(request.at());
    Catalog catalog = scene.catalog();
    String definition = request.text("fit");
    boolean isAsked = !definition.isEmpty() && catalog.definition(definition).isPresent();
    return new Fleet(
        scene.tiles(cluster),
        InstanceViews.families(catalog),
        isAsked ? InstanceViews.fit(catalog, cluster, definition) : null);
  }

  Comparison difference(PageRequest request) {
    return Tile.compare(tiles(request, request.since()), tiles(request, request.at()));
  }

  Object instance(PageRequest request) {
    String id = request.required("id");
    if (isDemo(request)) {
      return demo(request)
          .at(request.at())
          .detail(id, request.offset())
          .orElseThrow(() -> Denied.missing("node", id));
    }
    String cluster = request.readableCluster();
    Catalog catalog = sources.clusters().at(request.at()).catalog();
    return InstanceViews.detail(catalog, cluster, id, request.offset())
        .orElseThrow(() -> Denied.missing("instance", id));
  }

  private List<Tile> tiles(PageRequest request, OptionalLong order) {
    if (isDemo(request)) {
      return demo(request).at(order).tiles();
    }
    String cluster = request.readableCluster();
    return sources.clusters().at(order).tiles(cluster);
  }

  private static boolean isDemo(PageRequest request) {
    return request.text("cluster").isEmpty();
  }

  private DemoMirror demo(PageRequest request) {
    DemoMirror.PREFIXES.forEach(prefix -> request.viewer().require(AccessRule.Right.READ, prefix));
    return sources.demo();
  }
}
