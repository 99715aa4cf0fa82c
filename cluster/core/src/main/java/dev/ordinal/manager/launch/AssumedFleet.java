package dev.ordinal.manager.launch;

import dev.ordinal.manager.catalog.Catalog;
import dev.ordinal.manager.catalog.Launch;
import dev.ordinal.manager.model.Task;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The instances of a cluster, with the tasks that were planned but are not in the catalog yet. Each
 * task counts exactly once. Following the catalog costs as much as has changed there.
 */
final class AssumedFleet {
  private final String cluster;

  /** By the ID of their first instance. No list is empty. */
  private final Map<String, List<Launch>> assumed = new HashMap<>();

  private final AssumedUsage usage;
  private Catalog seen;
  private Fleet stored;
  private Fleet fleet;

  AssumedFleet(Catalog seen, String cluster) {
    this.cluster = cluster;
    this.usage = new AssumedUsage(cluster);
    this.seen = seen;
    this.stored = seen.fleet(cluster);
    this.fleet = stored;
  }

  Catalog seen() {
    return seen;
  }

  Fleet fleet() {
    return fleet;
  }

  AssumedUsage usage() {
    return usage;
  }

  void follow(Catalog later) {
    Fleet before = stored;
    seen = later;
    stored = later.fleet(cluster);
    if (assumed.isEmpty()) {
      fleet = stored;
      return;
    }
    Set<String> changed = new LinkedHashSet<>();
    before.compare(stored, old -> changed.add(old.id()), now -> changed.add(now.id()));
    changed.forEach(this::rebuild);
  }

  void assume(Launch launch) {
    usage.assume(seen, launch);
    String id = instanceOf(launch);
    assumed.computeIfAbsent(id, _ -> new ArrayList<>()).add(launch);
    fleet = fleet.with(charged(fleet.instance(id).orElseThrow(), launch));
  }

  /** Gives back the room of a launch that was refused, or that went to another instance. */
  @SuppressWarnings("ReferenceEquality") // Comparing whole tasks is slow.
  void forget(Launch launch) {
    usage.forget(launch);
    String id = instanceOf(launch);
    List<Launch> there = assumed.get(id);
    if (there != null && there.removeIf(each -> each == launch)) {
      rebuild(id);
    }
  }

  private void rebuild(String id) {
    assumed.computeIfPresent(
        id,
        (_, there) -> {
          there.removeIf(launch -> seen.hasTask(cluster, launch.places().getFirst().id()));
          return there.isEmpty() ? null : there;
        });
    Instance instance = stored.instance(id).orElse(null);
    if (instance == null) {
      fleet = fleet.without(id);
      return;
    }
    for (Launch launch : assumed.getOrDefault(id, List.of())) {
      instance = charged(instance, launch);
    }
    fleet = fleet.with(instance);
  }

  private static String instanceOf(Launch launch) {
    return launch.places().getFirst().instanceId();
  }

  static Instance charged(Instance instance, Launch launch) {
    Task task = launch.places().getFirst();
    return instance.with(launch.need(), task.group(), task.gpuIds());
  }
}
