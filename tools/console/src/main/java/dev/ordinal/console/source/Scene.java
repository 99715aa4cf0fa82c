package dev.ordinal.console.source;

import dev.ordinal.console.view.InstanceViews;
import dev.ordinal.console.view.ServiceViews;
import dev.ordinal.console.view.TaskIndex;
import dev.ordinal.console.view.Tile;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.model.Cluster;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The clusters at one order ID. It computes each list once, for all viewers. */
public final class Scene {
  private final Catalog catalog;
  private final Map<String, List<Tile>> tiles = new ConcurrentHashMap<>();
  private final Map<String, List<ServiceViews.Line>> services = new ConcurrentHashMap<>();
  private final Map<String, TaskIndex> tasks = new ConcurrentHashMap<>();

  Scene(Catalog catalog) {
    this.catalog = catalog;
  }

  public Catalog catalog() {
    return catalog;
  }

  public List<Tile> tiles(String cluster) {
    return exists(cluster)
        ? tiles.computeIfAbsent(cluster, _ -> InstanceViews.tiles(catalog, cluster))
        : List.of();
  }

  public List<ServiceViews.Line> services(String cluster) {
    return exists(cluster)
        ? services.computeIfAbsent(cluster, _ -> ServiceViews.lines(catalog, cluster))
        : List.of();
  }

  public TaskIndex tasks(String cluster) {
    return exists(cluster)
        ? tasks.computeIfAbsent(cluster, _ -> new TaskIndex(catalog, cluster))
        : new TaskIndex(catalog, cluster);
  }

  /** Names come from requests, so only those of clusters get an entry. */
  private boolean exists(String cluster) {
    return catalog.cluster(cluster).isPresent();
  }

  /** Computes all lists now, so that no viewer waits for them. */
  void prepare() {
    for (Cluster cluster : catalog.clusters()) {
      var _ = tiles(cluster.clusterName());
      var _ = services(cluster.clusterName());
      var _ = tasks(cluster.clusterName());
    }
  }
}
