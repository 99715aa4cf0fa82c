package dev.ordinal.console.source;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.ordinal.console.view.InstanceViews;
import dev.ordinal.console.view.ServiceViews;
import dev.ordinal.console.view.TaskIndex;
import dev.ordinal.console.view.Tile;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.Cluster;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The clusters at one order ID. It computes each list when it is first needed, once for all
 * viewers, and reuses what has not changed since the scene that it was derived from.
 */
public final class Scene {
  private final Catalog catalog;

  /** By the identity of the state, which lasts while the instance does not change. */
  private final Cache<InstanceState, Tile> knownTiles;

  /** The task indexes of another moment, until this scene has its own. */
  private final Map<String, TaskIndex> inherited = new ConcurrentHashMap<>();

  private final Map<String, List<Tile>> tiles = new ConcurrentHashMap<>();
  private final Map<String, List<ServiceViews.Line>> services = new ConcurrentHashMap<>();
  private final Map<String, TaskIndex> tasks = new ConcurrentHashMap<>();

  Scene(Catalog catalog) {
    this(catalog, Caffeine.newBuilder().weakKeys().build());
  }

  private Scene(Catalog catalog, Cache<InstanceState, Tile> knownTiles) {
    this.catalog = catalog;
    this.knownTiles = knownTiles;
  }

  /** The scene of an earlier or later state. */
  Scene movedTo(Catalog other) {
    Scene moved = new Scene(other, knownTiles);
    moved.inherited.putAll(inherited);
    moved.inherited.putAll(tasks);
    return moved;
  }

  public Catalog catalog() {
    return catalog;
  }

  public List<Tile> tiles(String cluster) {
    return exists(cluster) ? tiles.computeIfAbsent(cluster, this::readTiles) : List.of();
  }

  private List<Tile> readTiles(String cluster) {
    return catalog.instanceStates(cluster).stream()
        .filter(state -> state.instance().isRegistered())
        .map(state -> knownTiles.get(state, InstanceViews::tile))
        .toList();
  }

  public List<ServiceViews.Line> services(String cluster) {
    return exists(cluster)
        ? services.computeIfAbsent(cluster, _ -> ServiceViews.lines(catalog, cluster))
        : List.of();
  }

  public TaskIndex tasks(String cluster) {
    if (!exists(cluster)) {
      return TaskIndex.of(catalog, cluster);
    }
    TaskIndex index = tasks.computeIfAbsent(cluster, this::readTasks);
    inherited.remove(cluster);
    return index;
  }

  private TaskIndex readTasks(String cluster) {
    TaskIndex other = inherited.get(cluster);
    return other == null ? TaskIndex.of(catalog, cluster) : other.in(catalog);
  }

  /** Names come from requests, so only those of clusters get an entry. */
  private boolean exists(String cluster) {
    return catalog.cluster(cluster).isPresent();
  }

  /** Computes the lists that later scenes are derived from. */
  void prepare() {
    for (Cluster cluster : catalog.clusters()) {
      var _ = tiles(cluster.clusterName());
      var _ = tasks(cluster.clusterName());
    }
  }
}
