package dev.ordinal.manager.catalog;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.scheduler.chain.RankingCache;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * What is derived from the rows of one cluster. It is immutable.
 *
 * @param instances by ID, including deregistered ones
 * @param fleet the registered ones, ready for planning
 * @param groups by name; none is empty
 */
record ClusterIndex(
    TreePMap<String, Entry> instances, Fleet fleet, TreePMap<String, TaskGroup> groups) {
  static final ClusterIndex EMPTY = empty(RankingCache.NONE);

  /** Most instances share their attributes with many others. */
  private static final Interner<SortedMap<String, String>> ATTRIBUTES = Interners.newWeakInterner();

  /** An instance's rows, and the state that they make up. */
  record Entry(InstanceRows rows, InstanceState state) {}

  static ClusterIndex empty(RankingCache rankings) {
    return new ClusterIndex(
        TreePMap.empty(), Fleet.of(List.of()).caching(rankings), TreePMap.empty());
  }

  TaskGroup group(String name) {
    return groups.getOrDefault(name, TaskGroup.EMPTY);
  }

  ClusterIndex withGroup(String name, TaskGroup group) {
    return new ClusterIndex(
        instances, fleet, group.isEmpty() ? groups.minus(name) : groups.plus(name, group));
  }

  /** Adds or replaces an instance, or removes it if {@code rows} is null. */
  ClusterIndex withInstance(String id, @Nullable InstanceRows rows) {
    if (rows == null) {
      return new ClusterIndex(instances.minus(id), fleet.without(id), groups);
    }
    Entry entry = new Entry(rows, rows.state());
    return new ClusterIndex(instances.plus(id, entry), fleetWith(entry), groups);
  }

  /** Keeps the old object if nothing has changed for planning, so that rankings skip it. */
  private Fleet fleetWith(Entry entry) {
    InstanceState state = entry.state();
    if (!state.instance().isRegistered()) {
      return fleet.without(state.id());
    }
    Entry before = instances.get(state.id());
    Instance old = fleet.instance(state.id()).orElse(null);
    if (old == null || before == null || !before.state().instance().equals(state.instance())) {
      Instance fresh = state.forPlacement(state.agent(), ATTRIBUTES.intern(state.attributes()));
      return fresh.equals(old) ? fleet : fleet.with(fresh);
    }
    boolean isAgentSame = old.isAgentConnected() == state.agentConnected();
    Instance now = state.forPlacement(isAgentSame ? old.agent() : state.agent(), old.attributes());
    return now.equals(old) ? fleet : fleet.with(now);
  }
}
