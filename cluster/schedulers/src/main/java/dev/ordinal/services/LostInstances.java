package dev.ordinal.services;

import com.google.common.collect.ImmutableSortedMap;
import dev.ordinal.manager.catalog.InstanceState;
import dev.ordinal.manager.model.ContainerInstance;
import dev.ordinal.manager.model.Moment;
import dev.ordinal.scheduler.chain.Fleet;
import dev.ordinal.scheduler.chain.Instance;
import dev.ordinal.services.plan.Health;
import dev.ordinal.services.plan.Situation;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Supplier;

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

  /** The last result for each cluster. */
  private final Map<String, Known> known = new HashMap<>();

  /** A situation that holds while the fleet is the same, and no further instance is lost. */
  private record Known(Fleet fleet, Situation situation, long throughMillis) {}

  /**
   * Returns the situation of {@code cluster}.
   *
   * @param states lists all its instances, including deregistered ones
   * @param ready the registered ones, in the form for planning
   */
  Situation situation(
      String cluster, Supplier<List<InstanceState>> states, Fleet ready, Health health) {
    Known last = known.get(cluster);
    if (last == null
        || !last.fleet().equals(ready)
        || health.now().millis() > last.throughMillis()) {
      last = look(cluster, states.get(), ready, health);
      known.put(cluster, last);
    }
    return new Situation(last.situation().instances(), last.situation().givenUp(), health);
  }

  private Known look(String cluster, List<InstanceState> states, Fleet ready, Health health) {
    Moment now = health.now();
    Map<String, Long> before = withoutAgent.getOrDefault(cluster, Map.of());
    boolean isManaged = states.stream().anyMatch(InstanceState::agentConnected);
    Map<String, Long> since = new HashMap<>();
    ImmutableSortedMap.Builder<String, Instance> instances = ImmutableSortedMap.naturalOrder();
    SortedSet<String> givenUp = new TreeSet<>();
    for (InstanceState state : states) {
      instances.put(state.id(), ready.instance(state.id()).orElseGet(state::forPlacement));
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
    long nextLoss =
        since.values().stream()
            .mapToLong(millis -> millis + PATIENCE_MILLIS)
            .filter(millis -> millis >= now.millis())
            .min()
            .orElse(Long.MAX_VALUE);
    return new Known(ready, new Situation(instances.buildOrThrow(), givenUp, health), nextLoss);
  }
}
