package dev.ordinal.manager.catalog;

import com.google.common.collect.Interner;
import com.google.common.collect.Interners;
import com.google.common.collect.Maps;
import dev.ordinal.manager.reservation.Reservations;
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
 * @param unavailable those of them that may get no tasks
 * @param fleet the registered ones, ready for planning; reserved capacity counts as taken
 * @param groups by name; none is empty
 */
record ClusterIndex(
    TreePMap<String, Entry> instances,
    TreePMap<String, InstanceState> unavailable,
    Fleet fleet,
    TreePMap<String, TaskGroup> groups,
    RecentFailures failures,
    Reservations reservations) {
  static final ClusterIndex EMPTY = empty(RankingCache.NONE);

  /** Most instances share their attributes with many others. */
  private static final Interner<SortedMap<String, String>> ATTRIBUTES = Interners.newWeakInterner();

  /** An instance's rows, the state that they make up, and its form for planning. */
  record Entry(InstanceRows rows, InstanceState state, Instance planned) {}

  static ClusterIndex empty(RankingCache rankings) {
    return new ClusterIndex(
        TreePMap.empty(),
        TreePMap.empty(),
        Fleet.of(List.of()).caching(rankings),
        TreePMap.empty(),
        RecentFailures.NONE,
        Reservations.NONE);
  }

  TaskGroup group(String name) {
    return groups.getOrDefault(name, TaskGroup.EMPTY);
  }

  ClusterIndex withGroup(String name, TaskGroup group) {
    return new ClusterIndex(
        instances,
        unavailable,
        fleet,
        group.isEmpty() ? groups.minus(name) : groups.plus(name, group),
        failures,
        reservations);
  }

  ClusterIndex with(Fleet other) {
    return new ClusterIndex(instances, unavailable, other, groups, failures, reservations);
  }

  ClusterIndex with(RecentFailures others) {
    return new ClusterIndex(instances, unavailable, fleet, groups, others, reservations);
  }

  /** Adds or replaces an instance, or removes it if {@code rows} is null. */
  ClusterIndex withInstance(String id, @Nullable InstanceRows rows) {
    if (rows == null) {
      return new ClusterIndex(
          instances.minus(id),
          unavailable.minus(id),
          fleet.without(id),
          groups,
          failures,
          reservations);
    }
    InstanceState state = rows.state();
    Entry before = instances.get(id);
    Entry entry = new Entry(rows, state, planned(before, state));
    return new ClusterIndex(
        instances.plus(id, entry),
        state.isAvailable() ? unavailable.minus(id) : unavailable.plus(id, state),
        fleetWith(before, entry),
        groups,
        failures,
        reservations);
  }

  /** Replaces the reservations, which have changed on these instances. */
  ClusterIndex with(Reservations others, List<String> changed) {
    Fleet after = fleet;
    for (String id : changed) {
      Entry entry = instances.get(id);
      if (entry != null && entry.state().instance().isRegistered()) {
        after = after.with(others.masked(entry.planned()));
      }
    }
    return new ClusterIndex(instances, unavailable, after, groups, failures, others);
  }

  InstanceRoster roster() {
    return new InstanceRoster(Maps.transformValues(instances, Entry::planned), unavailable);
  }

  /** Reuses the parts that have not changed. */
  private static Instance planned(@Nullable Entry before, InstanceState state) {
    if (before == null || !before.state().instance().equals(state.instance())) {
      return state.forPlacement(state.agent(), ATTRIBUTES.intern(state.attributes()));
    }
    Instance old = before.planned();
    boolean isAgentSame =
        old.isAgentConnected() == state.agentConnected()
            && state.instance().quarantines().isEmpty();
    Instance now = state.forPlacement(isAgentSame ? old.agent() : state.agent(), old.attributes());
    return now.equals(old) ? old : now;
  }

  /**
   * Keeps the old fleet if nothing has changed for planning, so that rankings skip the instance.
   */
  private Fleet fleetWith(@Nullable Entry before, Entry entry) {
    if (!entry.state().instance().isRegistered()) {
      return fleet.without(entry.state().id());
    }
    boolean isSame =
        before != null
            && before.state().instance().isRegistered()
            && before.planned().equals(entry.planned());
    return isSame ? fleet : fleet.with(reservations.masked(entry.planned()));
  }
}
