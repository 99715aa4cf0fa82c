package dev.ordinal.services;

import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.services.plan.Health;
import dev.ordinal.services.plan.Situation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds instances whose agent has been disconnected for so long that their tasks must be replaced.
 * If no agent of a cluster is connected, its managers are down: the tasks continue, and nobody
 * could replace them.
 */
final class LostInstances {
  /** Agents reconnect several times a day, within seconds. */
  private static final long PATIENCE_MILLIS = 60_000;

  /** When each disconnected instance was first seen so, by cluster and ID. */
  private final Map<String, Map<String, Long>> withoutAgent = new HashMap<>();

  /** Returns the situation of {@code cluster} with these instances. */
  Situation situation(String cluster, List<InstanceState> states, Health health) {
    Moment now = health.now();
    Map<String, Long> before = withoutAgent.getOrDefault(cluster, Map.of());
    boolean isManaged = states.stream().anyMatch(InstanceState::agentConnected);
    Map<String, Long> since = new HashMap<>();
    SortedMap<String, Instance> instances = new TreeMap<>();
    SortedSet<String> givenUp = new TreeSet<>();
    for (InstanceState state : states) {
      instances.put(state.id(), state.forPlacement());
      if (isManaged && !state.agentConnected()) {
        since.put(state.id(), before.getOrDefault(state.id(), now.millis()));
      }
      boolean isLost =
          now.millis() - since.getOrDefault(state.id(), now.millis()) > PATIENCE_MILLIS;
      if (isLost || state.instance().status() != ContainerInstance.Status.ACTIVE) {
        givenUp.add(state.id());
      }
    }
    withoutAgent.put(cluster, since);
    return new Situation(instances, givenUp, health);
  }
}
