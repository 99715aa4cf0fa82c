package dev.ordinal.manager.catalog;

import dev.ordinal.common.Internal;
import dev.ordinal.scheduler.chain.Instance;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * All instances of a cluster, including deregistered ones. A mirror's catalog has it at no cost.
 *
 * @param instances by ID, in the form that placement uses
 * @param unavailable those that are not active, or whose agent is not connected
 */
@Internal
public record InstanceRoster(
    SortedMap<String, Instance> instances, SortedMap<String, InstanceState> unavailable) {
  public static InstanceRoster of(List<InstanceState> states) {
    InstanceRoster roster = new InstanceRoster(new TreeMap<>(), new TreeMap<>());
    for (InstanceState state : states) {
      roster.instances.put(state.id(), state.forPlacement());
      if (!state.isAvailable()) {
        roster.unavailable.put(state.id(), state);
      }
    }
    return roster;
  }

  /** Whether any agent is connected. */
  public boolean hasAgents() {
    return unavailable.size() < instances.size()
        || unavailable.values().stream().anyMatch(InstanceState::agentConnected);
  }
}
