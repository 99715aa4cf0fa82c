package dev.ordinal.console.cluster.source;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import dev.ordinal.batch.model.JobState;
import dev.ordinal.console.cluster.view.InstanceIndex;
import dev.ordinal.console.cluster.view.JobLine;
import dev.ordinal.console.cluster.view.ServiceViews;
import dev.ordinal.console.cluster.view.TaskEntry;
import dev.ordinal.console.cluster.view.TaskIndex;
import dev.ordinal.console.cluster.view.Tile;
import dev.ordinal.console.past.PastCatalog;
import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Touched.Name;
import dev.ordinal.manager.inspect.ShareReport;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * The clusters at one order ID. It computes each list when it is first needed, once for all
 * viewers, and reuses what has not changed since the scene that it was derived from.
 */
public final class Scene {
  private final Catalog catalog;

  /** The indexes of another moment, until this scene has its own. */
  private final Map<String, InstanceIndex> inheritedInstances = new ConcurrentHashMap<>();

  private final Map<String, OutdatedTasks> inheritedTasks = new ConcurrentHashMap<>();

  private final Map<String, InstanceIndex> instances = new ConcurrentHashMap<>();
  private final Map<String, List<ServiceViews.Line>> services = new ConcurrentHashMap<>();
  private final Map<String, TaskIndex> tasks = new ConcurrentHashMap<>();

  private final Map<String, List<JobState>> jobs = new ConcurrentHashMap<>();
  private final Map<String, ShareReport> shares = new ConcurrentHashMap<>();

  /** Makes the task index of a cluster that has inherited none. */
  private final Function<String, TaskIndex> taskReader;

  Scene(Catalog catalog) {
    this(catalog, cluster -> TaskIndex.of(catalog, cluster));
  }

  private Scene(Catalog catalog, Function<String, TaskIndex> taskReader) {
    this.catalog = catalog;
    this.taskReader = taskReader;
  }

  /** The scene of a state that was rewound from this one. No other is derived from it in turn. */
  Scene rewoundTo(PastCatalog<TaskEntry> past) {
    Scene rewound = new Scene(past, cluster -> tasks(cluster).rewound(past));
    rewound.inheritInstances(this);
    return rewound;
  }

  private void inheritInstances(Scene other) {
    inheritedInstances.putAll(other.inheritedInstances);
    inheritedInstances.putAll(other.instances);
  }

  /** The scene of a later state, in which no other tasks differ than these. */
  Scene movedTo(Catalog other, Set<Name> changedTasks) {
    Scene moved = new Scene(other);
    moved.inheritInstances(this);
    Map<String, OutdatedTasks> known = new HashMap<>(inheritedTasks);
    tasks.forEach((cluster, index) -> known.put(cluster, new OutdatedTasks(index)));
    Map<String, List<String>> changed =
        changedTasks.stream().collect(groupingBy(Name::cluster, mapping(Name::name, toList())));
    known.forEach((cluster, outdated) ->
        outdated
            .after(changed.getOrDefault(cluster, List.of()))
            .ifPresent(next -> moved.inheritedTasks.put(cluster, next)));
    return moved;
  }

  public Catalog catalog() {
    return catalog;
  }

  public List<Tile> tiles(String cluster) {
    return exists(cluster) ? instances(cluster).tiles() : List.of();
  }

  private InstanceIndex instances(String cluster) {
    InstanceIndex index = instances.computeIfAbsent(cluster, this::readInstances);
    inheritedInstances.remove(cluster);
    return index;
  }

  private InstanceIndex readInstances(String cluster) {
    return inheritedInstances
        .getOrDefault(cluster, InstanceIndex.EMPTY)
        .movedTo(catalog.instanceStates(cluster));
  }

  public List<ServiceViews.Line> services(String cluster) {
    return exists(cluster)
        ? services.computeIfAbsent(
            cluster, _ -> ServiceViews.lines(catalog, cluster, tasks(cluster)))
        : List.of();
  }

  public List<JobState> jobs(String cluster) {
    return exists(cluster)
        ? jobs.computeIfAbsent(cluster, _ -> JobLine.all(catalog, cluster))
        : List.of();
  }

  public TaskIndex tasks(String cluster) {
    if (!exists(cluster)) {
      return TaskIndex.empty(catalog, cluster);
    }
    TaskIndex index = tasks.computeIfAbsent(cluster, this::readTasks);
    inheritedTasks.remove(cluster);
    return index;
  }

  public ShareReport shares(String cluster) {
    return exists(cluster)
        ? shares.computeIfAbsent(cluster, _ -> ShareReport.of(catalog, cluster))
        : ShareReport.of(catalog, cluster);
  }

  private TaskIndex readTasks(String cluster) {
    OutdatedTasks other = inheritedTasks.get(cluster);
    return other == null ? taskReader.apply(cluster) : other.update(catalog);
  }

  /** Names come from requests, so only those of clusters get an entry. */
  private boolean exists(String cluster) {
    return catalog.cluster(cluster).isPresent();
  }

  /** Computes the lists that later scenes are derived from. */
  void prepare(String cluster) {
    var _ = tiles(cluster);
    var _ = tasks(cluster);
  }
}
